package io.skep.drivers.openstack;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/**
 * Mocks Keystone's {@code POST /v3/auth/tokens}, following "Authentication and token management" in the Identity API v3
 * reference.
 */
final class FakeKeystone {

    static final Map<String, String> ENVIRONMENT = Map.of(
            "OS_USERNAME", "ada",
            "OS_PASSWORD", "s3cret-word",
            "OS_PROJECT_NAME", "bees",
            "OS_USER_DOMAIN_NAME", "people",
            "OS_PROJECT_DOMAIN_ID", "default");

    final Set<String> tokens = ConcurrentHashMap.newKeySet();
    private final String url;
    int logins;

    FakeKeystone(String url) {
        this.url = url;
    }

    synchronized Map.Entry<String, Reply> login(JsonNode body) {
        JsonNode auth = body.path("auth");
        JsonNode identity = auth.path("identity");
        rejectUnknownFields(body, Set.of("auth"));
        rejectUnknownFields(auth, Set.of("identity", "scope"));
        rejectUnknownFields(identity, Set.of("methods", "password", "application_credential", "token"));
        boolean authenticated = switch (identity.path("methods").path(0).asString("")) {
            case "password" -> isValidPassword(identity.path("password")) && isValidScope(auth.path("scope"));
            case "token" -> tokens.contains(identity.at("/token/id").asString("")) && isValidScope(auth.path("scope"));
            // An application credential is already scoped, so Keystone rejects a request with a scope.
            case "application_credential" ->
                isValidApplicationCredential(identity.path("application_credential"))
                        && auth.path("scope").isMissingNode();
            default -> false;
        };
        if (!authenticated) {
            throw Reply.keystoneError(401, "Unauthorized", "The request you have made requires authentication.");
        }
        String token = "token" + ++logins;
        tokens.add(token);
        return Map.entry(
                token,
                Reply.of(
                        201,
                        "token",
                        Map.of(
                                "methods",
                                List.of("password"),
                                "catalog",
                                catalog(),
                                "project",
                                Map.of("id", "p1", "name", "bees"))));
    }

    private static boolean isValidApplicationCredential(JsonNode credential) {
        rejectUnknownFields(credential, Set.of("id", "name", "user", "secret"));
        boolean exists = credential.has("id")
                ? credential.path("id").asString("").equals("app1")
                : credential.path("name").asString("").equals("deploy") && isAda(credential.path("user"));
        if (!exists) {
            throw Reply.keystoneError(404, "Not Found", "Could not find Application Credential.");
        }
        return credential.path("secret").asString("").equals("app-secret");
    }

    private static boolean isValidPassword(JsonNode password) {
        JsonNode user = password.path("user");
        return isAda(user) && user.path("password").asString("").equals("s3cret-word");
    }

    private static boolean isAda(JsonNode user) {
        rejectUnknownFields(user, Set.of("id", "name", "password", "domain"));
        return user.has("id")
                ? user.path("id").asString("").equals("u1")
                : user.path("name").asString("").equals("ada")
                        && user.path("domain").path("name").asString("").equals("people");
    }

    private static boolean isValidScope(JsonNode scope) {
        JsonNode project = scope.path("project");
        rejectUnknownFields(scope, Set.of("project", "domain", "system"));
        rejectUnknownFields(project, Set.of("id", "name", "domain"));
        if (project.has("id")) {
            return project.path("id").asString("").equals("p1");
        }
        return project.path("name").asString("").equals("bees")
                && project.path("domain").path("id").asString("").equals("default");
    }

    private static void rejectUnknownFields(JsonNode object, Set<String> allowed) {
        List<String> unknown = FakeOpenStackRequest.unknownFields(object, allowed);
        if (!unknown.isEmpty()) {
            throw Reply.keystoneError(400, "Bad Request", "Additional properties are not allowed " + unknown);
        }
    }

    private List<Object> catalog() {
        return List.of(
                service("identity", "/v3"),
                service("compute", "/compute/v2.1"),
                service("block-storage", "/volume/v3"),
                // Glance and Neutron are listed without their versions.
                service("image", "/image"),
                service("network", "/network"));
    }

    private Map<String, Object> service(String type, String path) {
        return Map.of(
                "type", type,
                "name", type,
                "id", type,
                "endpoints",
                        List.of(
                                endpoint("internal", "north", "http://internal.invalid"),
                                endpoint("public", "south", "http://south.invalid"),
                                endpoint("public", "north", url + path)));
    }

    private static Map<String, String> endpoint(String endpointInterface, String region, String url) {
        return Map.of(
                "interface",
                endpointInterface,
                "region",
                region,
                "region_id",
                region,
                "url",
                url,
                "id",
                endpointInterface + region);
    }
}
