package io.skep.swarm.service.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.mount.Database;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Warns about two changes that a database does not follow once its volume has data:
 *
 * <ul>
 *   <li>a new value for a variable that the image reads only at its first start, such as {@code POSTGRES_PASSWORD};
 *   <li>a new major version of PostgreSQL, which cannot read the old version's files.
 * </ul>
 */
public final class InitializedDatabases implements PlanCheck {
    /** Finds the major version in names such as {@code postgres:16.2}, {@code postgis:16-3.4} and {@code pgvector:pg16}. */
    private static final List<Pattern> POSTGRES_VERSIONS = List.of(
            Pattern.compile(":(?:[^/]*-)?pg(\\d+)[^/]*$"),
            Pattern.compile("(?:postgres|postgis):(9\\.\\d|\\d+)[^/]*$"));

    @Override
    public List<Diagnostic> check(PlanContext context) {
        return context.desiredAddresses(Kinds.SERVICE).stream()
                .flatMap(service -> ChangedService.of(context, service).stream())
                .flatMap(ChangedService::warnings)
                .toList();
    }

    private record ChangedService(
            PlanContext context, Address address, ServiceSpec before, ServiceSpec after, List<Difference> differences) {
        static Optional<ChangedService> of(PlanContext context, Address address) {
            Change change = context.change(address);
            if (change.valuesBefore().isEmpty() || change.valuesAfter().isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(new ChangedService(
                    context,
                    address,
                    ServiceSpec.of(change.valuesBefore().get()),
                    ServiceSpec.of(change.valuesAfter().get()),
                    change.differences()));
        }

        Stream<Diagnostic> warnings() {
            return Stream.concat(
                    Database.ALL.stream().flatMap(database -> ignoredVariables(database).stream()),
                    newPostgresVersion().stream());
        }

        private Optional<Diagnostic> ignoredVariables(Database database) {
            List<String> changed = database.variablesWithFileForms()
                    .filter(name -> changesVariable(name) || (name.endsWith("_FILE") && changesSecretOf(name)))
                    .toList();
            if (changed.isEmpty() || !keepsData(database)) {
                return Optional.empty();
            }
            return Optional.of(ServiceWarnings.FIRST_START_VARIABLE
                    .about(
                            address,
                            context.describe(address) + " changes " + String.join(", ", changed) + ", which "
                                    + database.name() + " reads only when its data directory is empty. The database"
                                    + " keeps its passwords, users and names, and refuses clients that use the new ones.")
                    .withHint("Make the change in the database first, then apply. For a password, use "
                            + database.remedy() + ". `skep exec -service=" + ObjectNames.dockerName(address)
                            + " -- COMMAND` runs a command in the database's container."));
        }

        /** An environment that is sensitive as a whole has one difference for all of its variables. */
        private boolean changesVariable(String name) {
            return differs("env[\"" + name + "\"]")
                    || (differs("env") && !variable(before, name).equals(variable(after, name)));
        }

        private boolean differs(String path) {
            return differences.stream().anyMatch(difference -> difference.path().equals(path));
        }

        private boolean changesSecretOf(String name) {
            Optional<Address> secret = secretOf(after, name);
            return secret.isPresent()
                    && (!secret.equals(secretOf(before, name))
                            || context.change(secret.get()) instanceof Change.Replace);
        }

        /** Returns the secret that is mounted at the path which a variable names. */
        private static Optional<Address> secretOf(ServiceSpec spec, String name) {
            return variable(spec, name).flatMap(path -> secretAt(spec, path));
        }

        private static Optional<Address> secretAt(ServiceSpec spec, String path) {
            String relativePath = path.replaceFirst("^/run/secrets/", "");
            return spec.secrets().stream()
                    .filter(file -> file.target().is(path) || file.target().is(relativePath))
                    .flatMap(file -> file.source().known().stream())
                    .findFirst()
                    .map(source -> Address.parseReference(Kinds.SECRET, source));
        }

        private Optional<Diagnostic> newPostgresVersion() {
            Optional<String> from = postgresVersion(before);
            Optional<String> to = postgresVersion(after);
            if (from.isEmpty() || to.isEmpty() || from.equals(to) || !keepsData(Database.POSTGRES)) {
                return Optional.empty();
            }
            return Optional.of(
                    ServiceWarnings.POSTGRES_MAJOR_VERSION
                            .about(
                                    address,
                                    context.describe(address) + " goes from PostgreSQL " + from.get() + " to "
                                            + to.get()
                                            + " on the same volume. The new version cannot read the old one's data.")
                            .withHint(
                                    "Keep version " + from.get()
                                            + ", or save the data with pg_dumpall, give the service a"
                                            + " new volume, and restore the dump there. See docs/guides/backups.md#upgrade-postgresql."));
        }

        private static Optional<String> postgresVersion(ServiceSpec spec) {
            return spec.plainImage()
                    .map(image -> new ImageName(image).withoutDigest().text())
                    .flatMap(image -> POSTGRES_VERSIONS.stream()
                            .map(pattern -> pattern.matcher(image))
                            .filter(Matcher::find)
                            .map(matcher -> matcher.group(1))
                            .findFirst());
        }

        /** Returns whether the database's files are in the same volume or host path before and after the change. */
        private boolean keepsData(Database database) {
            return !Collections.disjoint(database.dataSourcesOf(before), database.dataSourcesOf(after));
        }

        private static Optional<String> variable(ServiceSpec spec, String name) {
            return Optional.ofNullable(spec.env().known().get(name));
        }
    }
}
