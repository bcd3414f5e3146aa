package io.skep.drivers.aws;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.drivers.contract.MockCloud;
import io.skep.plans.apply.Ownership;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** Serves {@link StrictEc2} over HTTP, with an emulator account of its own. */
public final class MockEc2 implements MockCloud {

    private record Guest(Guests owner, String name, Guests.Addresses addresses) {}

    private static final Pattern INSTANCE_ID = Pattern.compile("<instanceId>(i-\\w+)<");
    private static final Pattern SIGNED_REGION = Pattern.compile("/([^/]+)/ec2/aws4_request");

    private final StrictEc2 ec2 = Ec2TestAccount.create().transport();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Set<String> regions = ConcurrentHashMap.newKeySet();
    private final Set<String> topologies = ConcurrentHashMap.newKeySet();
    private final Set<String> launched = ConcurrentHashMap.newKeySet();
    private final Map<String, Guest> guestsByInstance = new ConcurrentHashMap<>();
    private final HttpServer server;
    private volatile @Nullable Guests guests;

    public MockEc2() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::serve);
        server.setExecutor(threads);
        server.start();
    }

    @Override
    public Map<String, String> environment() {
        return Map.of(
                "AWS_ENDPOINT_URL", address().toString(),
                "AWS_ACCESS_KEY_ID", "test",
                "AWS_SECRET_ACCESS_KEY", "test",
                "AWS_EC2_METADATA_DISABLED", "true");
    }

    /** Adds an instance and a key pair, both named as Docker Machine names them, and returns the instance's ID. */
    public String addForeignMachine(String region, String name) {
        try (Ec2Client client = Ec2TestAccount.client(address(), region)) {
            client.createKeyPair(request -> request.keyName(name));
            String id = client.runInstances(request -> request.imageId(Ec2TestAccount.DEBIAN_AMI)
                            .keyName(name)
                            .minCount(1)
                            .maxCount(1))
                    .instances()
                    .getFirst()
                    .instanceId();
            client.createTags(request -> request.resources(id).tags(new Ec2Tags(Map.of(Ec2Tags.NAME, name)).toSdk()));
            return id;
        }
    }

    /** Returns the parameters of each request that launched an instance. */
    List<Map<String, String>> launches() {
        return ec2.mutations.stream()
                .filter(request -> "RunInstances".equals(request.get("Action")))
                .toList();
    }

    @Override
    public int objects() {
        int objects = 0;
        for (String region : List.copyOf(regions)) {
            try (Ec2Client client = Ec2TestAccount.client(address(), region)) {
                objects += topologies.stream()
                        .mapToInt(new Ec2TestAccount(ec2, client)::countResources)
                        .sum();
            }
        }
        return objects;
    }

    @Override
    public void runMachinesOn(Guests guests) {
        this.guests = guests;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.close();
        ec2.close();
    }

    private URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] form = exchange.getRequestBody().readAllBytes();
            // The emulator takes the service and the region from the signature.
            String signature =
                    Objects.requireNonNull(exchange.getRequestHeaders().getFirst("Authorization"));
            HttpExecuteRequest request = HttpExecuteRequest.builder()
                    .request(SdkHttpRequest.builder()
                            .method(SdkHttpMethod.POST)
                            .uri(address().resolve("/"))
                            .putHeader("Authorization", signature)
                            .putHeader("Content-Type", "application/x-www-form-urlencoded")
                            .build())
                    .contentStreamProvider(() -> new ByteArrayInputStream(form))
                    .build();
            HttpExecuteResponse response = ec2.prepareRequest(request).call();
            String body;
            try (InputStream stream = response.responseBody().orElseThrow()) {
                body = new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            }
            if (response.httpResponse().isSuccessful()) {
                observe(signature, StrictEc2.parameters(request), body);
            }
            byte[] reply = withGuestAddresses(body).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(response.httpResponse().statusCode(), reply.length);
            exchange.getResponseBody().write(reply);
        }
    }

    private void observe(String signature, Map<String, String> request, String response) {
        List<String> topology = tagValues(request, Ownership.TOPOLOGY_LABEL);
        if (!topology.isEmpty()) {
            topologies.addAll(topology);
            SIGNED_REGION.matcher(signature).results().forEach(region -> regions.add(region.group(1)));
        }
        Guests current = guests;
        for (String id : INSTANCE_ID
                .matcher(response)
                .results()
                .map(match -> match.group(1))
                .toList()) {
            String action = request.getOrDefault("Action", "");
            // A retry with the same client token returns the same instance.
            if (action.equals("RunInstances") && launched.add(id) && current != null) {
                String name =
                        tagValues(request, Ec2Tags.NAME).stream().findFirst().orElse(id);
                byte[] userData = Base64.getDecoder().decode(request.getOrDefault("UserData", ""));
                guestsByInstance.put(id, new Guest(current, name, current.boot(name, userData)));
            }
            Guest terminated = action.equals("TerminateInstances") ? guestsByInstance.remove(id) : null;
            if (terminated != null) {
                terminated.owner().remove(terminated.name());
            }
        }
    }

    private static List<String> tagValues(Map<String, String> request, String key) {
        return request.entrySet().stream()
                .filter(parameter -> parameter.getKey().matches("TagSpecification\\..*\\.Key")
                        && parameter.getValue().equals(key))
                .map(parameter -> request.getOrDefault(parameter.getKey().replace(".Key", ".Value"), ""))
                .toList();
    }

    /** Replaces the addresses that follow each guest's instance ID. */
    private String withGuestAddresses(String body) {
        StringBuilder result = new StringBuilder();
        for (String part : body.split("(?=<instanceId>)", -1)) {
            Matcher id = INSTANCE_ID.matcher(part);
            Guest guest = id.lookingAt() ? guestsByInstance.get(id.group(1)) : null;
            result.append(
                    guest == null
                            ? part
                            : part.replaceFirst(
                                            "(?<=<ipAddress>)[^<]*",
                                            guest.addresses().publicAddress())
                                    .replaceFirst(
                                            "(?<=<privateIpAddress>)[^<]*",
                                            guest.addresses().privateAddress()));
        }
        return result.toString();
    }
}
