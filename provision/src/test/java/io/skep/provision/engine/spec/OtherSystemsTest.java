package io.skep.provision.engine.spec;

import static io.skep.provision.engine.EngineChanges.configuring;
import static io.skep.provision.engine.EngineChanges.installing;
import static io.skep.provision.engine.EngineChanges.patching;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.Specs;
import io.skep.provision.engine.daemon.RecordingFile;
import io.skep.provision.engine.daemon.Transcript;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.step.UnconfigureEngine;
import io.skep.provision.engine.step.UninstallEngine;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.lab.LocalCommands;
import io.skep.provision.ssh.SshConnections;
import io.skep.provision.ssh.TestConnections;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the engine lifecycle on operating systems that are not available as lab hosts. The tests run real package tools
 * and engines on a host that emulates each system ({@code become.sh}), and {@code ./dev transcripts} records
 * those runs. Every build replays the recordings. Alpine cannot be emulated, because Debian does not ship apk, so its
 * transcript is hand-written.
 */
class OtherSystemsTest {

    private static final Address ENGINE = Address.of("engine", "real");
    private static final Path HOME = Path.of(System.getProperty("skep.home"));
    private static final Path RESOURCES = HOME.resolve("provision/src/test/resources");
    private static final String OLDER = "26.1";
    private static final String NEWER = "~> 28.5";

    /** A system and its arguments for {@code become.sh}, which emulates all but Alpine. */
    enum EmulatedSystem {
        ROCKY("rocky", "9.6 dnf"),
        FEDORA("fedora", "43 dnf5"),
        AMAZON("amzn", "2023 dnf"),
        SUSE("opensuse-leap", "15.6 zypper"),
        ARCH("arch", "'' pacman"),
        UBUNTU("ubuntu", "24.04 apt-get"),
        ALPINE("alpine", ""),
        FLATCAR("flatcar", "4230.2.0 none");

        private final String id;
        private final String versionAndPackageManager;

        EmulatedSystem(String system, String versionAndPackageManager) {
            this.id = system;
            this.versionAndPackageManager = versionAndPackageManager;
        }

        Path recording() {
            return RESOURCES.resolve("transcripts/" + id + ".txt");
        }
    }

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(names = "ALPINE", mode = EnumSource.Mode.EXCLUDE)
    void sends_the_recorded_commands(EmulatedSystem system) throws Exception {
        replay(system, RecordingFile.read(system.recording()));
    }

    @Test
    void sends_the_commands_of_the_hand_written_transcript_of_alpine() throws Exception {
        replay(EmulatedSystem.ALPINE, Files.readString(RESOURCES.resolve("hand-written/alpine.txt")));
    }

    @Tag("slow")
    @Tag("systems")
    @ParameterizedTest
    @EnumSource(names = "ALPINE", mode = EnumSource.Mode.EXCLUDE)
    void completes_the_lifecycle_with_real_package_tools(EmulatedSystem system) throws Exception {
        try (LabHost host = startHost()) {
            emulate(system, host);
            record(system, host);
            if (system == EmulatedSystem.AMAZON) {
                assertThat(host.exec("rpm -q system-release"))
                        .as("the patches came from a later release than the image's")
                        .startsWith("system-release-2023.2");
            }
        }
    }

    private void replay(EmulatedSystem system, String text) throws Exception {
        Transcript host = Transcript.replaying(text);

        runLifecycle(system, host);

        assertThat(host.text().length()).as("length of the replayed transcript").isEqualTo(text.length());
    }

    private LabHost startHost() {
        String output = LocalCommands.run("bash", HOME + "/bin/other-systems-image.sh", "trixie");
        return LabHost.start(output.lines().reduce("", (_, line) -> line), "real", directory);
    }

    private static void emulate(EmulatedSystem system, LabHost host) {
        host.copy(RESOURCES.resolve("become.sh"), "/srv/become.sh");
        host.exec("sh /srv/become.sh " + system.id + " " + system.versionAndPackageManager);
    }

    private void record(EmulatedSystem system, LabHost host) throws Exception {
        Path key = host.newAuthorizedKey("key", "-t", "ed25519");
        try (SshConnections connections = TestConnections.open(Optional.empty())) {
            Transcript transcript = Transcript.recording(
                    connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30), _ -> {}));
            runLifecycle(system, transcript);
            if ("write".equals(System.getProperty("skep.transcripts"))) {
                RecordingFile.write(system.recording(), transcript.text());
            }
        }
    }

    /**
     * Installs an engine, relabels it while it runs, changes its version if the system allows that, and uninstalls it.
     * Arch offers one version and cannot pin it.
     */
    private void runLifecycle(EmulatedSystem system, Connection host) throws Exception {
        FakeHostContext context = new FakeHostContext(directory).withHost("real", host);
        Entries unpinnedSpec = spec(system, host);
        Entries initialSpec =
                system == EmulatedSystem.ARCH ? unpinnedSpec : unpinnedSpec.with("version", Values.text(OLDER));

        run(
                context,
                new EngineType().createSteps(new Change.Create(ENGINE, initialSpec, false), new FakePlanContext()));
        Observed observed = new EngineType()
                .read(
                        context,
                        new RefreshTarget(ENGINE, Optional.of(initialSpec), Optional.of(initialSpec), Entries.NONE));
        assertThat(((Observed.Present) observed).values()).isEqualTo(initialSpec);
        assertThat(shellOutput(host, "systemctl is-enabled docker.service || ls /etc/runlevels/default"))
                .isEqualTo(system == EmulatedSystem.ALPINE ? "docker" : "enabled");
        assertThat(shellOutput(host, "tr '\\0' '\\n' < /proc/$(pidof dockerd)/environ | grep COLOUR"))
                .isEqualTo("COLOUR=sky blue");
        relabel(context, host, initialSpec);

        switch (system) {
            case ARCH -> {}
            case FLATCAR ->
                assertThatThrownBy(() -> install(context, unpinnedSpec, NEWER))
                        .hasMessageContaining("Flatcar ships it with the operating system");
            case ALPINE -> upgrade(system, context, host, initialSpec);
            case ROCKY, FEDORA, AMAZON, SUSE, UBUNTU -> {
                downloadNewest(host, initialSpec);
                upgrade(system, context, host, initialSpec);
            }
        }

        run(context, List.of(new UnconfigureEngine(ENGINE, initialSpec), new UninstallEngine(ENGINE, initialSpec)));
        assertThat(shellOutput(
                        host, "grep -rE 'size=|COLOUR' /etc/docker /etc/systemd; ls /etc/yum.repos.d | grep skep"))
                .isEmpty();
        assertThat(shellOutput(host, "command -v dockerd || pidof dockerd"))
                .isEqualTo(system == EmulatedSystem.FLATCAR ? "/usr/sbin/dockerd" : "");
    }

    private static void relabel(FakeHostContext context, Connection host, Entries spec) throws Exception {
        String pid = shellOutput(host, "pidof dockerd");
        Entries large = spec.with("labels", Values.textEntries(Map.of("size", "large")));

        run(context, List.of(configuring(ENGINE, large, EngineSpec.removedSettings(spec, large))));

        assertThat(shellOutput(host, "docker info -f '{{.Labels}}'; pidof dockerd"))
                .isEqualTo("[size=large]\n" + pid);
    }

    /** Checks that the packages of an upgrade can be downloaded while the engine is held at its version. */
    private static void downloadNewest(Connection host, Entries spec) throws Exception {
        EngineInstaller installer = EngineSources.require("real", HostFacts.of(host), EngineSpec.of(spec));
        String listing = host.query(installer.listVersions()).stdout();
        Optional<String> newest = installer.parseVersions(listing).stream().findFirst();

        CommandResult result = host.runDetached(
                "download", ((EngineInstaller.Downloadable) installer).download(newest, listing), _ -> {});

        assertThat(result.isSuccess()).as(result.stdout()).isTrue();
        assertThat(result.stdout()).contains("28.5");
    }

    /**
     * Checks that a system upgrade keeps the engine's version, then upgrades and downgrades the engine. Only the upgrade
     * of the engine takes containerd to its next major version.
     */
    private static void upgrade(EmulatedSystem system, FakeHostContext context, Connection host, Entries spec)
            throws Exception {
        run(context, List.of(patching(ENGINE, spec.with("patch_level", Values.text("1")))));
        assertThat(shellOutput(host, "dockerd --version")).contains("version " + OLDER);
        assertRuntime(system, host, "1.7.28");

        for (String version : List.of(NEWER, OLDER)) {
            install(context, spec, version);
            assertThat(shellOutput(host, "docker version -f '{{.Server.Version}}'"))
                    .matches(running -> EngineVersion.matches(version, running));
            assertRuntime(system, host, "2.2.1");
        }
    }

    /** The systems with RPMs have several versions of containerd and runc, which must stay locked. */
    private static void assertRuntime(EmulatedSystem system, Connection host, String containerd) throws Exception {
        if (system == EmulatedSystem.ALPINE || system == EmulatedSystem.UBUNTU) {
            return;
        }
        assertThat(shellOutput(host, "rpm -qa --qf '%{VERSION} ' 'containerd*'; rpm -qa --qf '%{VERSION}' runc"))
                .isEqualTo(system == EmulatedSystem.ROCKY ? containerd : containerd + " 1.3.4");
        assertThat(shellOutput(host, system == EmulatedSystem.SUSE ? "zypper -q locks" : "dnf -q versionlock list"))
                .contains("containerd");
    }

    private static void install(FakeHostContext context, Entries spec, String version) throws Exception {
        run(context, List.of(installing(ENGINE, spec.with("version", Values.text(version)))));
    }

    private static Entries spec(EmulatedSystem system, Connection host) throws Exception {
        Entries body = Entries.of(Map.of(
                "labels", Values.textEntries(Map.of("size", "small")),
                "environment", Values.textEntries(Map.of("COLOUR", "sky blue")),
                "on_destroy", Values.text("uninstall")));
        if (system != EmulatedSystem.ROCKY) {
            return Specs.of(body);
        }
        Map<String, String> mirror =
                Map.of("url", "file:///srv/rocky", "fingerprint", shellOutput(host, "cat /srv/fingerprint"));
        return Specs.of(body.with("source", Values.text("docker")).with("repository", Values.textEntries(mirror)));
    }

    private static String shellOutput(Connection host, String line) throws Exception {
        return host.query(Command.readOnly("sh", "-c", line)).stdout().strip();
    }

    private static void run(FakeHostContext context, List<Step> steps) throws Exception {
        for (Step step : steps) {
            context.nextStep();
            step.run(context);
        }
    }
}
