package io.skep.drivers.openstack;

import io.skep.drivers.contract.CloudFaults;
import io.skep.drivers.contract.SimulatedTime;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The faults of a {@link FakeOpenStack}, which uses this object as its lock. */
final class OpenStackFaults implements CloudFaults {
    static final Duration RETRY_AFTER = Duration.ofSeconds(7);
    final SimulatedTime time = new SimulatedTime();
    private final FakeNova nova;
    private final FakeKeystone keystone;
    private final Map<String, Integer> hiddenReads = new HashMap<>();
    private int throttled;
    private boolean paged;
    private int lag;
    private int requestsUntilExpiry = -1;
    private int mutationsUntilLoss;
    private boolean lost;

    OpenStackFaults(FakeNova nova, FakeKeystone keystone) {
        this.nova = nova;
        this.keystone = keystone;
    }

    /** Rejects a request that exceeds the rate limit, and expires the tokens when they are due. */
    void admit() {
        if (throttled > 0) {
            throttled--;
            throw Reply.novaError(429, "overLimit", "This request was rate-limited.");
        }
        if (requestsUntilExpiry >= 0 && requestsUntilExpiry-- == 0) {
            keystone.tokens.clear();
        }
    }

    /** Applies lagging reads and paging to a successful reply. */
    Reply distort(FakeOpenStackRequest request, Reply reply) {
        Map<String, Object> body = new TreeMap<>(reply.body());
        reply.body().forEach((field, value) -> {
            if (value instanceof Map<?, ?> resource && resource.containsKey("id")) {
                if (request.method().equals("POST")) {
                    hiddenReads.put(id(resource), lag);
                } else if (request.method().equals("GET") && isHidden(resource)) {
                    throw Reply.novaError(404, "itemNotFound", "Instance could not be found.");
                }
            } else if (value instanceof List<?> items
                    && !field.endsWith("_links")
                    && !field.equals("availabilityZoneInfo")) {
                List<?> visible = items.stream().filter(item -> !isHidden(item)).toList();
                body.put(field, visible);
                if (paged) {
                    keepOnePage(request, field, visible, body);
                }
            }
        });
        return new Reply(reply.status(), body);
    }

    /** Like the real services, links to a next page whenever this one is full, so the last page is empty. */
    private static void keepOnePage(
            FakeOpenStackRequest request, String field, List<?> items, Map<String, Object> body) {
        List<?> page = items.stream()
                .filter(item -> id(item).compareTo(request.query().getOrDefault("marker", "")) > 0)
                .sorted(Comparator.comparing(OpenStackFaults::id))
                .limit(1)
                .toList();
        body.put(field, page);
        if (!page.isEmpty()) {
            Map<String, String> query = new TreeMap<>(request.query());
            query.put("marker", id(page.getFirst()));
            String next = query.entrySet().stream()
                    .map(entry -> entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), StandardCharsets.UTF_8))
                    .collect(Collectors.joining("&", request.path() + "?", ""));
            body.put(field + "_links", List.of(Map.of("rel", "next", "href", next)));
        }
    }

    private static String id(Object resource) {
        return String.valueOf(((Map<?, ?>) resource).get("id"));
    }

    private boolean isHidden(Object resource) {
        int reads = hiddenReads.getOrDefault(id(resource), 0);
        hiddenReads.put(id(resource), Math.max(0, reads - 1));
        return reads > 0;
    }

    boolean dropsResponseTo(FakeOpenStackRequest request) {
        boolean drops = !request.method().equals("GET") && mutationsUntilLoss > 0 && --mutationsUntilLoss == 0;
        lost |= drops;
        return drops;
    }

    @Override
    public synchronized Duration throttle(int requests) {
        throttled = requests;
        return RETRY_AFTER;
    }

    @Override
    public synchronized Duration waited() {
        return time.slept();
    }

    @Override
    public synchronized void paginate() {
        paged = true;
    }

    @Override
    public synchronized void lagReads(int reads) {
        lag = reads;
    }

    @Override
    public synchronized boolean expireTokenAfter(int requests) {
        requestsUntilExpiry = requests;
        return true;
    }

    @Override
    public synchronized void exhaustCapacity() {
        nova.fault = "No valid host was found. There are not enough hosts available.";
    }

    @Override
    public synchronized void exhaustQuota() {
        nova.quota = 0;
    }

    @Override
    public synchronized void loseResponseTo(int mutation) {
        mutationsUntilLoss = mutation;
        lost = false;
    }

    @Override
    public synchronized boolean responseWasLost() {
        return lost;
    }

    @Override
    public synchronized void changeAddressOnStart() {
        nova.changesAddressOnStart = true;
    }

    @Override
    public synchronized void clear() {
        throttled = 0;
        paged = false;
        lag = 0;
        hiddenReads.clear();
        requestsUntilExpiry = -1;
        mutationsUntilLoss = 0;
        nova.fault = "";
        nova.quota = FakeNova.DEFAULT_QUOTA;
        nova.changesAddressOnStart = false;
    }
}
