package io.skep.drivers.jclouds;

import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The clouds that are reached through jclouds: those whose nodes take user data for cloud-init and give back the metadata by which skep
 * finds them again. Who asks them is said by their usual variables in the environment.
 */
enum JcloudsProvider {
    AZURE("azurecompute-arm", "AZURE_CLIENT_ID", "AZURE_CLIENT_SECRET", ""),
    CLOUDSTACK("cloudstack", "CLOUDSTACK_KEY", "CLOUDSTACK_SECRET", "CLOUDSTACK_ENDPOINT"),
    OPENSTACK("openstack-nova", "OS_USERNAME", "OS_PASSWORD", "OS_AUTH_URL"),
    RACKSPACE("rackspace-cloudservers-us", "OS_USERNAME", "OS_API_KEY", "");

    private final String id;
    private final String identity;
    private final String credential;
    private final String endpoint;

    JcloudsProvider(String id, String identity, String credential, String endpoint) {
        this.id = id;
        this.identity = identity;
        this.credential = credential;
        this.endpoint = endpoint;
    }

    /** Properties of jclouds, and the variables that fill them. */
    private Map<String, String> properties() {
        return switch (this) {
            case AZURE ->
                Map.of(
                        "azurecompute-arm.tenantId", "AZURE_TENANT_ID",
                        "azurecompute-arm.subscriptionId", "AZURE_SUBSCRIPTION_ID");
            case OPENSTACK ->
                Map.of(
                        "jclouds.keystone.scope", "OS_PROJECT_NAME",
                        "jclouds.keystone.project-domain-name", "OS_PROJECT_DOMAIN_NAME");
            case CLOUDSTACK, RACKSPACE -> Map.of();
        };
    }

    /** What jclouds calls it. */
    String id() {
        return id;
    }

    static List<String> ids() {
        return Arrays.stream(values()).map(JcloudsProvider::id).toList();
    }

    static JcloudsProvider named(String id) {
        return Arrays.stream(values())
                .filter(provider -> provider.id.equals(id))
                .findFirst()
                .orElseThrow(() -> new UserError("The driver jclouds knows no provider \"" + id + "\"; it knows "
                        + String.join(", ", ids()) + "."));
    }

    /** Whether the environment has everything that its credentials need. */
    boolean usable(Map<String, String> environment) {
        List<String> variables = new ArrayList<>(properties().values());
        variables.addAll(List.of(identity, credential, endpoint));
        variables.removeIf(variable -> variable.isEmpty() || variable.equals("OS_PROJECT_DOMAIN_NAME"));
        return variables.stream()
                .noneMatch(variable -> environment.getOrDefault(variable, "").isBlank());
    }

    String identity(Map<String, String> environment) {
        String name = needed(environment, identity);
        return this == OPENSTACK ? environment.getOrDefault("OS_USER_DOMAIN_NAME", "Default") + ":" + name : name;
    }

    String credential(Map<String, String> environment) {
        return needed(environment, credential);
    }

    /** Where the cloud is asked; empty where jclouds knows it. */
    Optional<String> endpoint(Map<String, String> environment) {
        return endpoint.isEmpty() ? Optional.empty() : Optional.of(needed(environment, endpoint));
    }

    Properties properties(Map<String, String> environment) {
        Properties given = new Properties();
        properties().forEach((property, variable) -> given.setProperty(property, needed(environment, variable)));
        if (this == OPENSTACK) {
            given.setProperty("jclouds.keystone.version", "3");
            given.setProperty("jclouds.keystone.scope", "project:" + needed(environment, "OS_PROJECT_NAME"));
        }
        return given;
    }

    private String needed(Map<String, String> environment, String variable) {
        String value = environment.getOrDefault(variable, "");
        if (value.isBlank() && variable.equals("OS_PROJECT_DOMAIN_NAME")) {
            return "Default";
        }
        if (value.isBlank()) {
            throw new UserError("The environment has no " + variable + ", which the provider " + id
                    + " of the driver jclouds needs; type: export " + variable + "=...");
        }
        return value;
    }
}
