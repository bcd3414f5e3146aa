package io.skep.cli.compatibility;

import io.skep.cli.simulated.SimulatedSkep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Records the build on the class path as a release. The argument is the release's directory, which must already hold
 * {@code commands.txt} and {@code fields.txt}. See docs/reference/compatibility.md.
 */
final class RecordRelease {
    /** Types that {@code java-api.txt} omits although the types in it cannot be used without them. */
    private static final List<String> EXTRA_TYPES = List.of(
            "io.skep.cli.simulated.SimulatedSkep$Left",
            "io.skep.drivers.contract.HostContract",
            "io.skep.plans.remote.HostTrust$PublicKey",
            "io.skep.plans.schema.Type$Text");

    /** The commands whose JSON output is recorded. They run in this order in the project {@code json}. */
    private static final List<String> JSON_COMMANDS = List.of(
            "version -json",
            "validate -json",
            "plan -json -var=replicas=many",
            "plan -json -detailed-exitcode -out=next.plan",
            "show -json next.plan",
            "apply -json next.plan",
            "apply -json next.plan",
            "output -json",
            "status -json",
            "ps -json",
            "doctor -json",
            "audit -json",
            "exec -json -all -- hostname",
            "rebalance -json",
            "orphans -json",
            "lock show -json",
            "test -json",
            "destroy -json -auto-approve");

    private RecordRelease() {}

    public static void main(String[] arguments) throws Exception {
        Release release = new Release(Path.of(arguments[0]).toAbsolutePath());
        Path scratch = Files.createTempDirectory("skep-release");

        writeExtra(release, "commands", CommandList.current(Files.createDirectory(scratch.resolve("empty"))));
        writeExtra(release, "fields", FieldList.current());
        write(
                release,
                "java-api-extra.txt",
                EXTRA_TYPES.stream()
                        .flatMap(type -> TypeDeclaration.javap(type).stream())
                        .toList());

        Path fixtures = Files.createDirectory(scratch.resolve("fixtures"));
        ProjectFixtures.write(fixtures);
        ArchiveFixtures.write(fixtures, scratch);
        MachineStoreFixture.write(fixtures.resolve("machine"));
        ProjectFixtures.anonymizeLocks(fixtures);
        String archive = release.directory().resolve("fixtures.tar.gz").toString();
        Tar.run("-czf", archive, "--owner=0", "--group=0", "--sort=name", "-C", fixtures.toString(), ".");

        write(release, "json-output.txt", jsonOutput(release.fixture("json", scratch)));
    }

    private static List<String> jsonOutput(Project project) {
        List<String> lines = new ArrayList<>();
        for (String command : JSON_COMMANDS) {
            SimulatedSkep.RunResult result = project.execute(command.split(" ", -1));
            lines.add("$ skep " + command + " # exit " + result.exit());
            lines.addAll(JsonShape.of(result.out()));
        }
        return lines;
    }

    private static void writeExtra(Release release, String list, Set<String> current) throws IOException {
        release.lines(list + ".txt").forEach(current::remove);
        write(release, list + "-extra.txt", current);
    }

    /** Fails if the file exists, so that a recorded release is never overwritten. */
    private static void write(Release release, String file, Collection<String> lines) throws IOException {
        Files.write(release.directory().resolve(file), lines, StandardOpenOption.CREATE_NEW);
    }
}
