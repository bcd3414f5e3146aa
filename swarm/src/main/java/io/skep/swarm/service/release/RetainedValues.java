package io.skep.swarm.service.release;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.SwarmService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The variables and secrets that a service keeps in a rollback, because they hold the password of a database that keeps it too.
 *
 * @param secrets the names of their files
 */
public record RetainedValues(List<String> variables, List<String> secrets) {
    static final RetainedValues NONE = new RetainedValues(List.of(), List.of());

    static RetainedValues of(Entries stored) {
        return new RetainedValues(Values.textsOf(stored, "variables"), Values.textsOf(stored, "secrets"));
    }

    Entries toEntries() {
        return Entries.NONE.with("variables", Values.texts(variables)).with("secrets", Values.texts(secrets));
    }

    /**
     * Returns these values, and those that a client has changed together with a database.
     *
     * @param settings the database's variables that do not go back
     */
    RetainedValues plus(ServiceRollback client, ServiceRollback database, List<String> settings) {
        List<String> moreVariables = new ArrayList<>(variables);
        List<String> moreSecrets = new ArrayList<>(secrets);
        for (String setting : settings) {
            String now = valueOf(database.running(), setting);
            String then = valueOf(database.kept(), setting);
            client.variables().stream()
                    .filter(name -> !now.equals(then)
                            && valueOf(client.running(), name).contains(now)
                            && valueOf(client.kept(), name).contains(then))
                    .forEach(moreVariables::add);
            secretAt(database.running(), now)
                    .ifPresent(id -> secretsOf(client.running())
                            .filter(secret -> secret.path("SecretID").equals(id))
                            .map(RetainedValues::fileOf)
                            .forEach(moreSecrets::add));
        }
        return new RetainedValues(
                moreVariables.stream().distinct().sorted().toList(),
                moreSecrets.stream().distinct().sorted().toList());
    }

    /** Replaces these values in a kept task template with those of the running service. */
    void writeTo(ObjectNode template, SwarmService running) {
        if (template.at("/ContainerSpec/Env") instanceof ArrayNode env) {
            for (int index = 0; index < env.size(); index++) {
                String name = env.path(index).asString("").split("=", 2)[0];
                if (variables.contains(name)) {
                    env.set(index, name + "=" + valueOf(running, name));
                }
            }
        }
        for (JsonNode secret : secretsOf(running)
                .filter(file -> secrets.contains(fileOf(file)))
                .toList()) {
            ArrayNode files = template.withObjectProperty("ContainerSpec").withArrayProperty("Secrets");
            int index = files.valueStream().map(RetainedValues::fileOf).toList().indexOf(fileOf(secret));
            if (index >= 0) {
                files.set(index, secret.deepCopy());
            }
        }
    }

    private static String valueOf(SwarmService service, String name) {
        return service.template().env().stream()
                .filter(variable -> variable.startsWith(name + "="))
                .map(variable -> variable.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    private static Optional<JsonNode> secretAt(SwarmService service, String path) {
        return secretsOf(service)
                .filter(secret -> path.equals(fileOf(secret)) || path.equals("/run/secrets/" + fileOf(secret)))
                .map(secret -> secret.path("SecretID"))
                .findFirst();
    }

    private static Stream<JsonNode> secretsOf(SwarmService service) {
        return service.template().json().at("/ContainerSpec/Secrets").valueStream();
    }

    private static String fileOf(JsonNode secret) {
        return secret.at("/File/Name").asString("");
    }
}
