package io.skep.drivers.jclouds;

import io.skep.drivers.DriverUnavailableException;
import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The clouds that skep supports through jclouds. Each accepts cloud-init user data and returns the metadata by which
 * skep identifies its machines. Credentials come from each cloud's conventional environment variables.
 */
enum JcloudsProvider {
    AZURE("azurecompute-arm", "AZURE_CLIENT_ID", "AZURE_CLIENT_SECRET", ""),
    CLOUDSTACK("cloudstack", "CLOUDSTACK_KEY", "CLOUDSTACK_SECRET", "CLOUDSTACK_ENDPOINT"),
    OPENSTACK("openstack-nova", "OS_USERNAME", "OS_PASSWORD", "OS_AUTH_URL"),
    RACKSPACE("rackspace-cloudservers-us", "OS_USERNAME", "OS_API_KEY", "");

    private final String id;
    private final String identityVariable;
    private final String credentialVariable;
    private final String endpointVariable;

    JcloudsProvider(String id, String identityVariable, String credentialVariable, String endpointVariable) {
        this.id = id;
        this.identityVariable = identityVariable;
        this.credentialVariable = credentialVariable;
        this.endpointVariable = endpointVariable;
    }

    /** Maps jclouds properties to the environment variables that supply their values. */
    private Map<String, String> propertyVariables() {
        return switch (this) {
            case AZURE ->
                Map.of(
                        "azurecompute-arm.tenantId",
                        "AZURE_TENANT_ID",
                        "azurecompute-arm.subscriptionId",
                        "AZURE_SUBSCRIPTION_ID");
            case OPENSTACK -> Map.of("jclouds.keystone.scope", "OS_PROJECT_NAME");
            case CLOUDSTACK, RACKSPACE -> Map.of();
        };
    }

    /** Returns the jclouds provider or API ID. */
    String id() {
        return id;
    }

    static List<String> ids() {
        return Arrays.stream(values()).map(JcloudsProvider::id).toList();
    }

    static JcloudsProvider fromId(String id) {
        return Arrays.stream(values())
                .filter(provider -> provider.id.equals(id))
                .findFirst()
                .orElseThrow(() -> new UserError("The jclouds driver does not support provider \"" + id
                        + "\". The supported providers are " + String.join(", ", ids()) + "."));
    }

    /** Returns whether the environment sets every variable that this provider's credentials require. */
    boolean hasCredentials(Map<String, String> environment) {
        List<String> variables = new ArrayList<>(propertyVariables().values());
        variables.addAll(List.of(identityVariable, credentialVariable, endpointVariable));
        variables.removeIf(String::isEmpty);
        return variables.stream()
                .noneMatch(variable -> environment.getOrDefault(variable, "").isBlank());
    }

    /** Throws if no credentials are set at all, or if no endpoint is known. */
    void checkAvailable(Map<String, String> environment, Optional<String> endpoint) throws DriverUnavailableException {
        if (environment.getOrDefault(identityVariable, "").isBlank()
                && environment.getOrDefault(credentialVariable, "").isBlank()) {
            throw new DriverUnavailableException(
                    "No credentials are set for provider " + id + ". Set " + credentialVariables() + ".");
        }
        // An absent endpoint setting may only be unknown yet.
        if (endpoint.isEmpty()
                && !endpointVariable.isEmpty()
                && environment.getOrDefault(endpointVariable, "").isBlank()) {
            throw new DriverUnavailableException(
                    endpointVariable + " is not set. Run `export " + endpointVariable + "=...`.");
        }
    }

    String credentialVariables() {
        return identityVariable + " and " + credentialVariable;
    }

    /** Names the account that the credentials belong to, without a secret. */
    String describeAccount(Map<String, String> environment, Optional<String> endpoint) {
        String location = endpoint.or(() -> endpoint(environment))
                .map(url -> " at " + url)
                .orElse("");
        return switch (this) {
            case AZURE -> "Azure subscription " + requireVariable(environment, "AZURE_SUBSCRIPTION_ID");
            case CLOUDSTACK -> "the CloudStack account of " + identityVariable + location;
            case OPENSTACK -> "OpenStack project " + requireVariable(environment, "OS_PROJECT_NAME") + location;
            case RACKSPACE -> "the Rackspace account of user " + identity(environment);
        };
    }

    String identity(Map<String, String> environment) {
        String name = requireVariable(environment, identityVariable);
        return this == OPENSTACK ? environment.getOrDefault("OS_USER_DOMAIN_NAME", "Default") + ":" + name : name;
    }

    String credential(Map<String, String> environment) {
        return requireVariable(environment, credentialVariable);
    }

    /** Returns the API endpoint from the environment, or empty if jclouds has a built-in endpoint for this provider. */
    Optional<String> endpoint(Map<String, String> environment) {
        return endpointVariable.isEmpty()
                ? Optional.empty()
                : Optional.of(requireVariable(environment, endpointVariable));
    }

    Properties properties(Map<String, String> environment) {
        Properties overrides = new Properties();
        propertyVariables()
                .forEach((property, variable) ->
                        overrides.setProperty(property, requireVariable(environment, variable)));
        if (this == OPENSTACK) {
            overrides.setProperty("jclouds.keystone.version", "3");
            overrides.setProperty(
                    "jclouds.keystone.scope", "project:" + requireVariable(environment, "OS_PROJECT_NAME"));
            setProjectDomain(environment, overrides);
        }
        return overrides;
    }

    /** The dashboard's openrc.sh gives the project's domain by its ID. */
    private static void setProjectDomain(Map<String, String> environment, Properties overrides) {
        String name = environment.getOrDefault("OS_PROJECT_DOMAIN_NAME", "");
        String id = environment.getOrDefault("OS_PROJECT_DOMAIN_ID", "");
        if (name.isBlank() && !id.isBlank()) {
            overrides.setProperty("jclouds.keystone.project-domain-id", id);
        } else {
            overrides.setProperty("jclouds.keystone.project-domain-name", name.isBlank() ? "Default" : name);
        }
    }

    private String requireVariable(Map<String, String> environment, String variable) {
        String value = environment.getOrDefault(variable, "");
        if (value.isBlank()) {
            throw new UserError("Environment variable " + variable + " is not set. Provider " + id
                    + " of the jclouds driver requires it. Run `export " + variable + "=...`.");
        }
        return value;
    }
}
