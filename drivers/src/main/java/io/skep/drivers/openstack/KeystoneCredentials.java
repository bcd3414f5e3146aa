package io.skep.drivers.openstack;

import io.skep.plans.failure.UserError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The credentials for an OpenStack cloud, taken from the standard {@code OS_*} variables. They are never stored or
 * printed.
 *
 * @param variables the environment
 */
record KeystoneCredentials(Map<String, String> variables) {
    static final String SETUP_ADVICE =
            "Download openrc.sh from API Access in the cloud's dashboard, then run `. openrc.sh`.";

    /** Returns whether no part of a password, an application credential or a token is set. */
    boolean isEmpty() {
        return Stream.of(
                        "OS_USERNAME",
                        "OS_USER_ID",
                        "OS_PASSWORD",
                        "OS_TOKEN",
                        "OS_APPLICATION_CREDENTIAL_ID",
                        "OS_APPLICATION_CREDENTIAL_SECRET")
                .allMatch(name -> variable(name).isEmpty());
    }

    /**
     * Returns the body of a Keystone v3 token request. Source: "Authentication and token management" in the Identity
     * API reference.
     */
    Map<String, Object> tokenRequest() {
        // An incomplete application credential must not fall back to a user's password, which may be for another
        // project.
        if (variable("OS_APPLICATION_CREDENTIAL_ID")
                .or(() -> variable("OS_APPLICATION_CREDENTIAL_SECRET"))
                .isPresent()) {
            // An application credential is bound to one project, so the request has no scope.
            return Map.of("auth", Map.of("identity", identity("application_credential", applicationCredential())));
        }
        Map<String, Object> identity =
                variable("OS_PASSWORD").isEmpty() && variable("OS_TOKEN").isPresent()
                        ? identity("token", Map.of("id", require("OS_TOKEN")))
                        : identity("password", Map.of("user", userWithPassword()));
        return Map.of("auth", Map.of("identity", identity, "scope", Map.of("project", project())));
    }

    private static Map<String, Object> identity(String method, Map<String, Object> proof) {
        return Map.of("methods", List.of(method), method, proof);
    }

    private Map<String, Object> applicationCredential() {
        Optional<String> name = variable("OS_APPLICATION_CREDENTIAL_NAME");
        if (name.isPresent() && variable("OS_APPLICATION_CREDENTIAL_ID").isEmpty()) {
            return Map.of("name", name.get(), "user", user(), "secret", require("OS_APPLICATION_CREDENTIAL_SECRET"));
        }
        return Map.of(
                "id", require("OS_APPLICATION_CREDENTIAL_ID"), "secret", require("OS_APPLICATION_CREDENTIAL_SECRET"));
    }

    private Map<String, Object> userWithPassword() {
        Map<String, Object> user = new TreeMap<>(user());
        user.put("password", require("OS_PASSWORD"));
        return user;
    }

    private Map<String, Object> user() {
        return variable("OS_USERNAME").isEmpty() && variable("OS_USER_ID").isPresent()
                ? Map.of("id", require("OS_USER_ID"))
                : Map.of("name", require("OS_USERNAME"), "domain", domain("OS_USER_DOMAIN"));
    }

    private Map<String, Object> project() {
        Optional<String> id = variable("OS_PROJECT_ID").or(() -> variable("OS_TENANT_ID"));
        if (id.isPresent()) {
            return Map.of("id", id.get());
        }
        String name = variable("OS_PROJECT_NAME")
                .or(() -> variable("OS_TENANT_NAME"))
                .orElseGet(() -> require("OS_PROJECT_NAME"));
        return Map.of("name", name, "domain", domain("OS_PROJECT_DOMAIN"));
    }

    private Map<String, String> domain(String prefix) {
        return findDomain(prefix).or(() -> findDomain("OS_DOMAIN")).orElse(Map.of("name", "Default"));
    }

    private Optional<Map<String, String>> findDomain(String prefix) {
        return variable(prefix + "_ID")
                .map(id -> Map.of("id", id))
                .or(() -> variable(prefix + "_NAME").map(name -> Map.of("name", name)));
    }

    /** Returns the endpoint interface to use: {@code public}, {@code internal} or {@code admin}. */
    String endpointInterface() {
        return variable("OS_INTERFACE")
                .or(() -> variable("OS_ENDPOINT_TYPE"))
                .orElse("public")
                .replace("URL", "");
    }

    Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).filter(text -> !text.isBlank());
    }

    String require(String name) {
        return variable(name)
                .orElseThrow(() ->
                        new UserError("The openstack driver requires " + name + ", which is not set. " + SETUP_ADVICE));
    }
}
