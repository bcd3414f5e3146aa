package io.skep.drivers.openstack;

import io.skep.drivers.contract.InjectedFaults;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The faults of a {@link FakeOpenStack}, which uses this object as its lock. */
final class OpenStackFaults extends InjectedFaults {

    OpenStackFaults() {
        super(Duration.ofSeconds(7), Token.RENEWABLE);
    }

    /** Rejects a request that exceeds the rate limit, and expires the tokens when they are due. */
    void admit(FakeKeystone keystone) {
        if (throttles()) {
            throw Reply.novaError(429, "overLimit", "This request was rate-limited.");
        }
        if (expiresToken()) {
            keystone.tokens.clear();
        }
    }

    /** Applies lagging reads and paging to a successful reply. */
    Reply distort(FakeOpenStackRequest request, Reply reply) {
        Map<String, Object> body = new TreeMap<>(reply.body());
        reply.body().forEach((field, value) -> {
            if (value instanceof Map<?, ?> resource && resource.containsKey("id")) {
                if (request.method().equals("POST")) {
                    created(id(resource));
                } else if (request.method().equals("GET") && omits(id(resource))) {
                    throw Reply.novaError(404, "itemNotFound", "Instance could not be found.");
                }
            } else if (value instanceof List<?> items
                    && !field.endsWith("_links")
                    && !field.equals("availabilityZoneInfo")) {
                List<?> visible =
                        items.stream().filter(item -> !omits(id(item))).toList();
                body.put(field, visible);
                if (isPaginated()) {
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
}
