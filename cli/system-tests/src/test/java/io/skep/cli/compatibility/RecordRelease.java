package io.skep.cli.compatibility;

import io.skep.cli.context.SkepVersion;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Records the build on the class path as a release. The argument is the directory of all releases. {@code ./dev record}
 * runs it; see docs/reference/compatibility.md.
 */
final class RecordRelease {
    /** The types of the Java API, in the order of the record. */
    private static final List<String> JAVA_TYPES = List.of(
            "io.skep.cli.simulated.SimulatedSkep",
            "io.skep.cli.simulated.SimulatedSkep$RunResult",
            "io.skep.cli.simulated.SimulatedWorld",
            "io.skep.drivers.CapacityReport",
            "io.skep.drivers.CloudAccount",
            "io.skep.drivers.CloudInit",
            "io.skep.drivers.DefaultSize",
            "io.skep.drivers.Driver",
            "io.skep.drivers.ForeignHost",
            "io.skep.drivers.Found",
            "io.skep.drivers.HostTag",
            "io.skep.drivers.LoginKey",
            "io.skep.drivers.NewMachine",
            "io.skep.drivers.Site",
            "io.skep.drivers.SshKey",
            "io.skep.drivers.Tagged",
            "io.skep.drivers.contract.DriverContract",
            "io.skep.drivers.contract.DriverContract$Killed",
            "io.skep.drivers.contract.HostContract",
            "io.skep.plans.apply.Pace",
            "io.skep.plans.failure.UserError",
            "io.skep.plans.fake.FakePace",
            "io.skep.plans.remote.Endpoint",
            "io.skep.plans.remote.HostTrust",
            "io.skep.plans.remote.HostTrust$PublicKey",
            "io.skep.plans.remote.RemoteException",
            "io.skep.plans.schema.Attribute",
            "io.skep.plans.schema.Schema",
            "io.skep.plans.schema.Type",
            "io.skep.plans.schema.Type$Text",
            "io.skep.plans.simulated.Fate",
            "io.skep.plans.text.eval.Scope",
            "io.skep.plans.text.eval.function.Functions",
            "io.skep.plans.text.jackson.Evaluation",
            "io.skep.plans.text.jackson.HclBlock",
            "io.skep.plans.text.jackson.HclFactory",
            "io.skep.plans.text.jackson.HclLabel",
            "io.skep.plans.text.jackson.HclMapper",
            "io.skep.plans.text.value.Value",
            "io.skep.plans.text.value.Value$Entries",
            "io.skep.plans.text.value.Value$Secret",
            "io.skep.plans.text.value.Value$Text",
            "io.skep.plans.text.value.Values",
            "io.skep.plans.topology.Beside");

    /** The commands whose JSON output is recorded, with any exit code but 0. They run in this order in the project {@code json}. */
    private static final List<String> JSON_COMMANDS = List.of(
            "version -json",
            "validate -json",
            "plan -json -var=replicas=many # exit 1",
            "plan -json -detailed-exitcode -out=next.plan # exit 2",
            "show -json next.plan",
            "apply -json next.plan",
            "apply -json next.plan # exit 5",
            "output -json",
            "status -json",
            "ps -json",
            "stats -json",
            "doctor -json",
            "audit -json # exit 1",
            "exec -json -all -- hostname",
            "drain -json worker",
            "activate -json worker",
            "rebalance -json -auto-approve",
            "run -json -service=web -- no-such-program # exit 127",
            "restart -json -auto-approve -service=web",
            "apply -json -auto-approve -var=tag=1.28",
            "releases -json",
            "rollback -json -auto-approve web",
            "rollback -json -auto-approve -lift web",
            "rollback -json -auto-approve -to=2 web",
            "volume backup -json db",
            "volume drill -json db",
            "volume list -json",
            "volume snapshots -json db",
            "history -json",
            "show -json",
            "orphans -json",
            "lock show -json",
            "test -json",
            "destroy -json -auto-approve -target=host.worker",
            "destroy -json -auto-approve");

    private RecordRelease() {}

    public static void main(String[] arguments) throws Exception {
        Path root = Path.of(arguments[0]);
        Path directory = root.resolve(SkepVersion.NUMBER);
        if (Files.exists(directory)) {
            throw new IllegalStateException(directory + " exists, and the record of a release never changes."
                    + " Raise the version, or delete the directory if this version is not released yet.");
        }
        Path scratch = Files.createTempDirectory("skep-release");
        Path empty = Files.createDirectory(scratch.resolve("empty"));
        Release release = new Release(Files.createDirectory(scratch.resolve("release")));

        write(release, "commands", CommandList.current(empty));
        write(release, "fields", FieldList.current(empty));
        write(release, "java-api", javaApi());

        Path stored = scratch.resolve("stored");
        write(release, "addresses", StoredFixtures.write(stored, scratch));
        pack(release, stored);

        Path fixtures = scratch.resolve("fixtures");
        ProjectFixtures.write(fixtures);
        ArchiveFixtures.write(fixtures, scratch);
        MachineStoreFixture.write(fixtures.resolve("machine"));
        ProviderFixture.write(fixtures.resolve("provider"), scratch);
        TakeoverFixtures.write(fixtures);
        RollbackFixtures.write(fixtures);
        pack(release, fixtures);

        write(release, "json-output", jsonOutput(release.fixture("json", scratch)));

        // Only now, so that a failure leaves no partial record.
        Files.createDirectory(directory);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(release.directory())) {
            for (Path file : files) {
                Files.move(file, directory.resolve(file.getFileName()));
            }
        }
    }

    private static List<String> javaApi() {
        return JAVA_TYPES.stream()
                .flatMap(type -> TypeDeclaration.javap(type).stream())
                .toList();
    }

    private static void pack(Release release, Path projects) throws IOException, InterruptedException {
        ProjectFixtures.anonymizeLocks(projects);
        String archive =
                release.directory().resolve(projects.getFileName() + ".tar.gz").toString();
        Tar.run("-czf", archive, "--owner=0", "--group=0", "--sort=name", "-C", projects.toString(), ".");
    }

    private static List<String> jsonOutput(Project project) {
        List<String> lines = new ArrayList<>();
        for (String command : JSON_COMMANDS) {
            String[] parts = command.split(" # exit ", -1);
            int exit = parts.length == 1 ? 0 : Integer.parseInt(parts[1]);
            lines.add("$ skep " + parts[0] + " # exit " + exit);
            lines.addAll(JsonShape.of(
                    project.expectExit(exit, parts[0].split(" ", -1)).out()));
        }
        return lines;
    }

    private static void write(Release release, String list, Collection<String> lines) throws IOException {
        Files.write(release.directory().resolve(list + ".txt"), lines);
    }
}
