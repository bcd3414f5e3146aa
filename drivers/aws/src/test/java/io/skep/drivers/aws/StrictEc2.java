package io.skep.drivers.aws;

import io.skep.drivers.contract.DriverContract.Killed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/**
 * An HTTP client that redirects requests for any region to the EC2 emulator. Like AWS, it honors client tokens and
 * refuses to delete a group that another group refers to. It records requests, and can simulate a killed process, a
 * lost response or an error.
 */
final class StrictEc2 implements SdkHttpClient {

    /** A fault to inject into the next request for an action. */
    private record Fault(String action, String code) {}

    private record Answer(int status, String body) {}

    private record Used(Map<String, String> request, Answer answer) {}

    /**
     * The server-side state that all clients share.
     *
     * @param tokens the request and response for each client token
     * @param letIn for each security group, the other groups that its rules refer to
     */
    private record Memory(Map<String, Used> tokens, Map<String, Set<String>> letIn) {}

    private static final String HIDDEN = "hidden";
    private static final String LATE = "late";
    private static final String PAGED = "paged";
    private static final int NEVER = 0;

    /** The parameters of all mutating requests, in order. */
    final List<Map<String, String>> acts = new CopyOnWriteArrayList<>();

    /** The names of all requested actions, including reads. */
    final Set<String> everything = ConcurrentHashMap.newKeySet();

    /** The original destinations of the requests. */
    final Set<String> hosts = ConcurrentHashMap.newKeySet();

    private final SdkHttpClient way = UrlConnectionHttpClient.create();
    private final URI server;
    private final Memory memory;
    private final ConcurrentLinkedQueue<Fault> faults = new ConcurrentLinkedQueue<>();
    private final List<HttpExecuteRequest> underWay = new CopyOnWriteArrayList<>();
    private final AtomicInteger count = new AtomicInteger();
    private final int last;
    private final int lost;

    private StrictEc2(URI server, Memory memory, int last, int lost) {
        this.server = server;
        this.memory = memory;
        this.last = last;
        this.lost = lost;
    }

    StrictEc2(URI server) {
        this(server, new Memory(new ConcurrentHashMap<>(), new ConcurrentHashMap<>()), NEVER, NEVER);
    }

    /** Returns a client for the same EC2 that simulates a kill after the given number of mutations. */
    StrictEc2 dyingAfter(int acts) {
        return new StrictEc2(server, memory, acts, NEVER);
    }

    /** Returns a client for the same EC2 that loses the response to one mutation, counted from 1. */
    StrictEc2 losingAnswer(int act) {
        return new StrictEc2(server, memory, NEVER, act);
    }

    /** Makes the next request for an action return an empty result. */
    void hide(String action) {
        faults.add(new Fault(action, HIDDEN));
    }

    /** Makes the next request for an action time out. It still reaches the server when {@link #arrive} is called. */
    void delay(String action) {
        faults.add(new Fault(action, LATE));
    }

    /** Delivers the delayed requests and returns their number. */
    int arrive() throws IOException {
        for (HttpExecuteRequest request : underWay) {
            answer(request);
        }
        return underWay.size();
    }

    /** Makes the next response to an action an empty page with a continuation token, as filters can cause. */
    void page(String action) {
        faults.add(new Fault(action, PAGED));
    }

    void refuse(String action, String code) {
        faults.add(new Fault(action, code));
    }

    List<String> actions() {
        return acts.stream().map(act -> act.get("Action")).toList();
    }

    Map<String, String> act(String action) {
        return acts.stream()
                .filter(act -> action.equals(act.get("Action")))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                return response(answer(request));
            }

            @Override
            public void abort() {}
        };
    }

    private Answer answer(HttpExecuteRequest request) throws IOException {
        Map<String, String> asked = parameters(request);
        hosts.add(request.httpRequest().host() + ":" + request.httpRequest().port());
        String action = asked.getOrDefault("Action", "");
        everything.add(action);
        Optional<Fault> next =
                faults.stream().filter(each -> each.action().equals(action)).findFirst();
        if (next.isPresent()) {
            Fault fault = next.get();
            faults.remove(fault);
            return switch (fault.code()) {
                case HIDDEN -> new Answer(200, "<" + action + "Response/>");
                case PAGED ->
                    new Answer(
                            200, "<%1$sResponse><nextToken>%2$s</nextToken></%1$sResponse>".formatted(action, PAGED));
                case LATE -> {
                    underWay.add(request);
                    throw new SocketTimeoutException("Read timed out");
                }
                default -> error(fault.code());
            };
        }
        Answer answer = honouringToken(request, asked);
        if (!action.startsWith("Describe")) {
            int number = count.incrementAndGet();
            acts.add(asked);
            if (number == last) {
                throw new Killed(action);
            }
            if (number == lost) {
                throw new IOException("connection reset");
            }
        }
        return answer;
    }

    private Answer honouringToken(HttpExecuteRequest request, Map<String, String> asked) throws IOException {
        String token = asked.getOrDefault("ClientToken", "");
        if (token.isEmpty()) {
            return keepingGroups(request, asked);
        }
        Used used = memory.tokens().get(token);
        if (used == null) {
            Answer answer = send(request);
            if (answer.status() == 200) {
                memory.tokens().put(token, new Used(asked, answer));
            }
            return answer;
        }
        return used.request().equals(asked) ? used.answer() : error("IdempotentParameterMismatch");
    }

    /** Sends the request, but refuses to delete a group that a rule of another group refers to. */
    private Answer keepingGroups(HttpExecuteRequest request, Map<String, String> asked) throws IOException {
        String action = asked.getOrDefault("Action", "");
        String group = asked.getOrDefault("GroupId", "");
        if (action.equals("DeleteSecurityGroup")
                && memory.letIn().values().stream().anyMatch(others -> others.contains(group))) {
            return error("DependencyViolation");
        }
        Answer answer = send(request);
        Set<String> others = memory.letIn().computeIfAbsent(group, _ -> ConcurrentHashMap.newKeySet());
        List<String> named = asked.entrySet().stream()
                .filter(each -> each.getKey().matches("IpPermissions\\..*\\.GroupId"))
                .map(Map.Entry::getValue)
                .filter(each -> !each.equals(group))
                .toList();
        switch (action) {
            case "AuthorizeSecurityGroupIngress" -> others.addAll(named);
            case "RevokeSecurityGroupIngress" -> others.removeAll(named);
            case "DeleteSecurityGroup" -> others.clear();
            default -> {}
        }
        return answer;
    }

    private Answer send(HttpExecuteRequest request) throws IOException {
        // The emulator does not know the page token that this class made up.
        byte[] form = form(request).replace("&NextToken=" + PAGED, "").getBytes(StandardCharsets.UTF_8);
        SdkHttpRequest there = request.httpRequest().toBuilder()
                .putHeader("Content-Length", Integer.toString(form.length))
                .protocol(server.getScheme())
                .host(server.getHost())
                .port(server.getPort())
                .build();
        HttpExecuteResponse response = way.prepareRequest(HttpExecuteRequest.builder()
                        .request(there)
                        .contentStreamProvider(() -> new ByteArrayInputStream(form))
                        .build())
                .call();
        try (InputStream body = response.responseBody().orElseThrow()) {
            return new Answer(
                    response.httpResponse().statusCode(), new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static Answer error(String code) {
        String text = "<Response><Errors><Error><Code>" + code
                + "</Code><Message>As the test wants it.</Message></Error></Errors>"
                + "<RequestID>r-1</RequestID></Response>";
        return new Answer(code.equals("RequestLimitExceeded") ? 503 : 400, text);
    }

    private static HttpExecuteResponse response(Answer answer) {
        return HttpExecuteResponse.builder()
                .response(SdkHttpResponse.builder()
                        .statusCode(answer.status())
                        .putHeader("Content-Type", "text/xml")
                        .build())
                .responseBody(AbortableInputStream.create(
                        new ByteArrayInputStream(answer.body().getBytes(StandardCharsets.UTF_8))))
                .build();
    }

    private static Map<String, String> parameters(HttpExecuteRequest request) throws IOException {
        TreeMap<String, String> parameters = new TreeMap<>();
        for (String pair : form(request).split("&", -1)) {
            int equals = pair.indexOf('=');
            parameters.put(
                    pair.substring(0, equals), URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8));
        }
        return parameters;
    }

    private static String form(HttpExecuteRequest request) throws IOException {
        try (InputStream body = request.contentStreamProvider().orElseThrow().newStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        way.close();
    }
}
