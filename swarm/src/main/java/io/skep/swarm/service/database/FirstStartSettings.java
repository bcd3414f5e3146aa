package io.skep.swarm.service.database;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.spec.ServiceSpec;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the first-start settings that get a new value. One that is removed, or only moves to a synonym or into a secret, has none.
 *
 * @param before the service that has the files now, which may have another address
 */
record FirstStartSettings(PlanContext context, Database database, Entries before, Entries after) {
    private static final String FILE = "_FILE";

    /** Returns the variables that have the new values. */
    List<String> changed() {
        return database.settings().stream()
                .flatMap(synonyms -> variableOf(after, synonyms).filter(name -> changes(name, synonyms)).stream())
                .toList();
    }

    private boolean changes(String name, List<String> synonyms) {
        Optional<String> former = variableOf(before, synonyms);
        if (former.isEmpty()) {
            return !valueOf(after, name).equals(defaultOf(name));
        } else if (!former.get().endsWith(FILE)) {
            return !valueOf(after, name).equals(valueOf(before, former.get()));
        }
        Optional<Address> secret = secretOf(after, name);
        Optional<Address> formerSecret = secretOf(before, former.get());
        if (secret.isEmpty() || formerSecret.isEmpty()) {
            return !textOf(after, name).equals(textOf(before, former.get()));
        }
        // The state has only a digest of a secret, so that of a renamed stack cannot be compared.
        return secret.equals(formerSecret)
                ? context.change(secret.get()) instanceof Change.Replace replace
                        && !replace.differences().isEmpty()
                : stackOf(before).equals(stackOf(after));
    }

    private static String stackOf(Entries spec) {
        return ServiceSpec.of(spec).stack();
    }

    /** Writing out what PostgreSQL's image assumes changes nothing. */
    private Optional<String> defaultOf(String name) {
        return switch (name) {
            case "POSTGRES_USER" -> Optional.of("postgres");
            case "POSTGRES_DB" -> textOf(before, "POSTGRES_USER").or(() -> Optional.of("postgres"));
            default -> Optional.of("");
        };
    }

    /** Returns the variable that gives a setting its value. That may be unknown until apply. */
    private static Optional<String> variableOf(Entries spec, List<String> synonyms) {
        return synonyms.stream()
                .flatMap(name -> Stream.of(name, name + FILE))
                .filter(name -> textOf(spec, name).isPresent() || isUnknown(spec, name))
                .findFirst();
    }

    private static boolean isUnknown(Entries spec, String name) {
        Value env = spec.get("env");
        return env instanceof Entries && OpaqueValues.containsUnknown(OpaqueValues.entry(env, name));
    }

    /** Returns the value that the image reads, if the plan knows it. */
    private Optional<String> valueOf(Entries spec, String name) {
        if (!name.endsWith(FILE)) {
            return textOf(spec, name);
        }
        Entries secret = secretOf(spec, name).flatMap(context::spec).orElse(Entries.NONE);
        // A stack has the file of a secret in Base64.
        return revealed(secret, "value")
                .or(() -> revealed(secret, "base64")
                        .map(encoded -> new String(Base64.getMimeDecoder().decode(encoded), StandardCharsets.UTF_8)))
                .map(text -> text.replaceFirst("\n+$", ""));
    }

    private static Optional<String> revealed(Entries secret, String field) {
        return Values.revealed(secret.get(field)) instanceof Value.Text(String text)
                ? Optional.of(text)
                : Optional.empty();
    }

    private static Optional<String> textOf(Entries spec, String name) {
        return Optional.ofNullable(ServiceSpec.of(spec).env().known().get(name)).filter(text -> !text.isEmpty());
    }

    /** Returns the secret that is mounted at the path which a variable names. */
    private static Optional<Address> secretOf(Entries spec, String name) {
        return textOf(spec, name)
                .flatMap(path -> ServiceSpec.of(spec).secrets().stream()
                        .filter(file ->
                                file.target().is(path) || file.target().is(path.replaceFirst("^/run/secrets/", "")))
                        .flatMap(file -> file.source().known().stream())
                        .findFirst()
                        .map(source -> Address.parseReference(Kinds.SECRET, source)));
    }
}
