package io.skep.cli.acceptance.hosts;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.cli.acceptance.harness.FakeCloudInit;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.plans.backends.remote.MotoServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An EC2 emulator, based on {@link MotoServer}, that backs each instance with a real host. Before it sends a response, it
 * starts a host for a launched instance or removes the host of a terminated one. Public IP addresses are rewritten to
 * addresses that reach these hosts.
 */
public final class Ec2Emulator implements AutoCloseable {

    static final String REGION = "eu-central-1";

    private static final String SIGNATURE = "AWS4-HMAC-SHA256 Credential=test/20260101/" + REGION
            + "/ec2/aws4_request, SignedHeaders=host, Signature=0";

    /** Moto takes Elastic IPs from the loopback range. */
    private static final Pattern PUBLIC_ADDRESS = Pattern.compile("\\b(54\\.214|127\\.\\d+)\\.\\d+\\.\\d+");

    private record Response(int status, String text) {}

    private final MotoServer moto;
    private final InstanceHosts hosts;
    private final HttpServer proxy;
    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<String, String> addresses = new ConcurrentHashMap<>();
    private final Map<String, String> instancesByAssociation = new ConcurrentHashMap<>();
    private final AtomicInteger lastAddress = new AtomicInteger(1);

    private Ec2Emulator(MotoServer moto, InstanceHosts hosts, HttpServer proxy) {
        this.moto = moto;
        this.hosts = hosts;
        this.proxy = proxy;
    }

    /** Starts an emulator in which no resources have been created yet. */
    public static Ec2Emulator start(Lab lab) throws IOException, InterruptedException {
        InstanceHosts hosts = new InstanceHosts(lab);
        hosts.createNetworks();
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        Ec2Emulator ec2 = new Ec2Emulator(MotoServer.start(), hosts, proxy);
        proxy.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        proxy.createContext("/", ec2::handle);
        proxy.start();
        return ec2;
    }

    /** Returns the environment variables that point skep at this emulator. */
    public Map<String, String> environment() {
        return Map.of(
                "AWS_ENDPOINT_URL",
                "http://127.0.0.1:" + proxy.getAddress().getPort(),
                "AWS_ACCESS_KEY_ID",
                "test",
                "AWS_SECRET_ACCESS_KEY",
                "test");
    }

    /**
     * Calls an EC2 action directly, bypassing skep, and returns the XML response. Parameters have the form {@code
     * InstanceId.1=i-0a}.
     */
    public String call(String action, String... parameters) throws IOException, InterruptedException {
        String request = Stream.concat(Stream.of("Version=2016-11-15", "Action=" + action), Arrays.stream(parameters))
                .map(each -> each.split("=", 2))
                .map(pair -> pair[0] + "=" + URLEncoder.encode(pair[1], StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        Response response = forward(request, SIGNATURE);
        if (response.status() != 200) {
            throw new IllegalStateException(action + " failed: " + response.text());
        }
        return response.text();
    }

    /** Returns the ID of the running instance of a host. */
    public String instanceId(String host) throws IOException, InterruptedException {
        String xml = call(
                "DescribeInstances",
                "Filter.1.Name=tag:io.skep.host",
                "Filter.1.Value.1=" + host,
                "Filter.2.Name=instance-state-name",
                "Filter.2.Value.1=running");
        return singleText(xml, "instanceId");
    }

    /** Returns the IDs of the instances that are registered with a load balancer's target group. */
    public List<String> targets(String groupArn) throws IOException, InterruptedException {
        String request = "Version=2015-12-01&Action=DescribeTargetHealth&TargetGroupArn="
                + URLEncoder.encode(groupArn, StandardCharsets.UTF_8);
        return elementTexts(
                forward(request, SIGNATURE.replace("/ec2/", "/elasticloadbalancing/"))
                        .text(),
                "Id");
    }

    /** Returns the IDs of all existing resources that a destroy could leak. */
    public List<String> resourceIds() throws IOException, InterruptedException {
        String instances = call(
                "DescribeInstances",
                "Filter.1.Name=instance-state-name",
                "Filter.1.Value.1=pending",
                "Filter.1.Value.2=running",
                "Filter.1.Value.3=stopped");
        return Stream.of(
                        elementTexts(instances, "instanceId"),
                        elementTexts(call("DescribeVolumes"), "volumeId"),
                        elementTexts(call("DescribeNetworkInterfaces"), "networkInterfaceId"),
                        elementTexts(call("DescribeSecurityGroups"), "groupId"))
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the text of the elements with the given name, which must all have the same text. */
    public static String singleText(String xml, String element) {
        List<String> texts = elementTexts(xml, element).stream().distinct().toList();
        if (texts.size() != 1) {
            throw new IllegalStateException("expected exactly one " + element + ", but found " + texts + " in " + xml);
        }
        return texts.getFirst();
    }

    private static List<String> elementTexts(String xml, String element) {
        return Pattern.compile("<" + element + ">([^<]*)<")
                .matcher(xml)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            Response response = forward(request, exchange.getRequestHeaders().getFirst("Authorization"));
            byte[] body = response.text().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "text/xml");
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Passes a request to Moto, which reads the region and the service from the signature. */
    private Response forward(String request, String signature) throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(
                HttpRequest.newBuilder(moto.address())
                        .header("Authorization", signature)
                        .header("Content-Type", "application/x-www-form-urlencoded; charset=utf-8")
                        .POST(HttpRequest.BodyPublishers.ofString(request))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        String text = PUBLIC_ADDRESS.matcher(response.body()).replaceAll(match -> reachableAddress(match.group()));
        try {
            if (response.statusCode() == 200) {
                syncHosts(request, text);
            }
        } catch (AssertionError e) {
            // Return the failure as an error response, so that skep reports it and does not retry the request.
            return new Response(
                    400,
                    "<Response><Errors><Error><Code>NoHost</Code><Message><![CDATA[" + e.getMessage()
                            + "]]></Message></Error></Errors><RequestID>test</RequestID></Response>");
        }
        return new Response(response.statusCode(), text);
    }

    private String reachableAddress(String address) {
        return addresses.computeIfAbsent(address, _ -> "198.18.1." + lastAddress.incrementAndGet());
    }

    /** Starts or removes a host to match the instance that the request launched or terminated. */
    private void syncHosts(String request, String response) throws IOException, InterruptedException {
        switch (parameter(request, "Action")) {
            case "RunInstances" -> {
                byte[] userData = Base64.getDecoder().decode(parameter(request, "UserData"));
                hosts.start(
                        singleText(response, "instanceId"),
                        singleText(response, "privateIpAddress"),
                        singleText(response, "ipAddress"),
                        FakeCloudInit.of(new String(userData, StandardCharsets.UTF_8)));
            }
            case "TerminateInstances" -> hosts.remove(singleText(response, "instanceId"));
            case "AssociateAddress" -> {
                String instance = parameter(request, "InstanceId");
                String address = call("DescribeAddresses", "AllocationId.1=" + parameter(request, "AllocationId"));
                instancesByAssociation.put(singleText(response, "associationId"), instance);
                hosts.disconnect(instance);
                hosts.connect(instance, singleText(address, "publicIp"));
            }
            case "DisassociateAddress" -> {
                String instance = instancesByAssociation.remove(parameter(request, "AssociationId"));
                if (instance != null) {
                    hosts.disconnect(instance);
                }
            }
            default -> {}
        }
    }

    private static String parameter(String request, String name) {
        return Stream.of(request.split("&", -1))
                .map(each -> each.split("=", 2))
                .filter(pair -> pair[0].equals(name))
                .map(pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no " + name + " in " + request));
    }

    /** Stops the emulator. The lab removes its hosts and networks. */
    @Override
    public void close() {
        proxy.stop(0);
        client.close();
        moto.stop();
    }
}
