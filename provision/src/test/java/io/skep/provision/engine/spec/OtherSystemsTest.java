package io.skep.provision.engine.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.NothingElse;
import io.skep.provision.engine.Specs;
import io.skep.provision.engine.daemon.ContainerCheck;
import io.skep.provision.engine.daemon.HostSetup;
import io.skep.provision.engine.daemon.Transcript;
import io.skep.provision.engine.step.ConfigureEngine;
import io.skep.provision.engine.step.InstallEngine;
import io.skep.provision.engine.step.PatchSystem;
import io.skep.provision.engine.step.UnconfigureEngine;
import io.skep.provision.engine.step.UninstallEngine;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.lab.Local;
import io.skep.provision.ssh.SshConnections;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the engine lifecycle on operating systems that are not available as lab hosts. The tests run real package tools
 * and engines on a host that emulates each system ({@code become.sh}), and {@code -Dskep.transcripts=write} records
 * those runs. Every build replays the recordings.
 */
class OtherSystemsTest {

    private static final Address ENGINE = Address.of("engine", "real");
    private static final Path HOME = Path.of(System.getProperty("skep.home"));
    private static final String OLDER = "26.1";
    private static final String NEWER = "~> 28.5";

    /** An emulated system and its arguments for {@code become.sh}. */
    enum Played {
        ROCKY("rocky", "9.6 dnf"),
        FEDORA("fedora", "43 dnf5"),
        AMAZON("amzn", "2023 dnf"),
        SUSE("opensuse-leap", "15.6 zypper"),
        ARCH("arch", "'' pacman"),
        UBUNTU("ubuntu", "24.04 apt-get"),
        ALPINE("alpine", "3.23.0 apk"),
        FLATCAR("flatcar", "4230.2.0 none");

        private final String system;
        private final String rest;

        Played(String system, String rest) {
            this.system = system;
            this.rest = rest;
        }

        /**
         * Returns the positions of the two commands that older recordings are missing. Remove a system's positions once
         * it is recorded again.
         */
        Map<Integer, Command> written() {
            return switch (this) {
                case ALPINE -> commandsAt(List.of(10, 12, 54, 56, 109), List.of(24, 69, 84, 98, 118));
                case ROCKY, FEDORA, AMAZON, SUSE, ARCH, UBUNTU, FLATCAR -> Map.of();
            };
        }

        private static Map<Integer, Command> commandsAt(List<Integer> setups, List<Integer> checks) {
            Map<Integer, Command> commands = new TreeMap<>();
            setups.forEach(position -> commands.put(position, HostSetup.COMMAND));
            checks.forEach(position -> commands.put(position, ContainerCheck.COMMAND));
            return commands;
        }

        Path transcript() {
            return HOME.resolve("provision/src/test/resources/transcripts/" + system + ".txt");
        }
    }

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void sends_the_recorded_commands(Played played) throws Exception {
        String recorded = Files.readString(played.transcript());
        Transcript host = Transcript.playing(recorded, played.written());

        live(played, host);

        assertThat(host.text().length()).as("length of the replayed transcript").isEqualTo(recorded.length());
        assertThat(host.unsent()).as("synthetic commands that were not sent").isEmpty();
    }

    @Tag("slow")
    @Tag("systems")
    @ParameterizedTest
    @EnumSource(names = "ALPINE", mode = EnumSource.Mode.EXCLUDE)
    void completes_the_lifecycle_with_real_package_tools(Played played) throws Exception {
        try (LabHost host = host()) {
            become(played, host);
            record(played, host);
        }
    }

    /** Needs its own test, because Debian does not ship apk. */
    @Tag("apk")
    @Test
    void completes_the_lifecycle_with_apk_busybox_and_openrc() throws Exception {
        String apk = System.getProperty("skep.apk", "");
        assertThat(Path.of(apk))
                .as("-Dskep.apk=FILE, which is apk.static of Alpine's package apk-tools-static, version 3")
                .isRegularFile();
        try (LabHost host = host()) {
            host.copy(Path.of(apk), "/srv/apk");
            become(Played.ALPINE, host);
            host.reboot();
            record(Played.ALPINE, host);
        }
    }

    private LabHost host() {
        String printed = Local.run("bash", HOME + "/bin/other-systems-image.sh", "trixie");
        return LabHost.start(printed.lines().reduce("", (_, line) -> line), "real", folder);
    }

    private static void become(Played played, LabHost host) {
        host.copy(HOME.resolve("provision/src/test/resources/become.sh"), "/srv/become.sh");
        host.inside("sh /srv/become.sh " + played.system + " " + played.rest);
    }

    private void record(Played played, LabHost host) throws Exception {
        Path key = host.allowedKey("key", "-t", "ed25519");
        try (SshConnections connections = new SshConnections(Optional.empty())) {
            Transcript transcript =
                    Transcript.beside(connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30)));
            live(played, transcript);
            if ("write".equals(System.getProperty("skep.transcripts"))) {
                Files.writeString(played.transcript(), transcript.text());
            }
        }
    }

    /**
     * Installs an engine, relabels it while it runs, changes its version if the system allows that, and uninstalls it.
     * Arch offers one version and cannot pin it.
     */
    private void live(Played played, Connection host) throws Exception {
        FakeHostContext world = new FakeHostContext(folder).host("real", host);
        Entries any = spec(played, host);
        Entries first = played == Played.ARCH ? any : any.with("version", Values.text(OLDER));

        run(world, new EngineType().steps(new Change.Create(ENGINE, first, false), new NothingElse()));
        Observed seen =
                new EngineType().look(world, new RefreshTarget(ENGINE, Optional.of(first), Optional.of(first), Entries.NONE));
        assertThat(((Observed.Present) seen).values()).isEqualTo(first);
        assertThat(told(host, "systemctl is-enabled docker.service || ls /etc/runlevels/default"))
                .isEqualTo(played == Played.ALPINE ? "docker" : "enabled");
        assertThat(told(host, "tr '\\0' '\\n' < /proc/$(pidof dockerd)/environ | grep COLOUR"))
                .isEqualTo("COLOUR=sky blue");
        relabel(world, host, first);

        switch (played) {
            case ARCH -> {}
            case FLATCAR ->
                assertThatThrownBy(() -> install(world, any, NEWER)).hasMessageContaining("a part of the system");
            case ROCKY, FEDORA, AMAZON, SUSE, UBUNTU, ALPINE -> upgrade(world, host, first);
        }

        run(world, List.of(new UnconfigureEngine(ENGINE, first), new UninstallEngine(ENGINE, first)));
        assertThat(told(host, "grep -rE 'size=|COLOUR' /etc/docker /etc/systemd; ls /etc/yum.repos.d | grep skep"))
                .isEmpty();
        assertThat(told(host, "command -v dockerd || pidof dockerd"))
                .isEqualTo(played == Played.FLATCAR ? "/usr/sbin/dockerd" : "");
    }

    private static void relabel(FakeHostContext world, Connection host, Entries spec) throws Exception {
        String process = told(host, "pidof dockerd");
        Entries large = spec.with("labels", Values.textEntries(Map.of("size", "large")));

        run(world, List.of(new ConfigureEngine(ENGINE, large, EngineSpec.dropped(spec, large), false)));

        assertThat(told(host, "docker info -f '{{.Labels}}'; pidof dockerd")).isEqualTo("[size=large]\n" + process);
    }

    /** Checks that a system upgrade keeps the engine's version, then upgrades and downgrades the engine. */
    private static void upgrade(FakeHostContext world, Connection host, Entries spec) throws Exception {
        run(world, List.of(new PatchSystem(ENGINE, spec.with("patch_level", Values.text("1")), false)));
        assertThat(told(host, "dockerd --version")).contains("version " + OLDER);

        for (String version : List.of(NEWER, OLDER)) {
            install(world, spec, version);
            assertThat(told(host, "docker version -f '{{.Server.Version}}'"))
                    .matches(running -> EngineVersion.fits(version, running));
        }
    }

    private static void install(FakeHostContext world, Entries spec, String version) throws Exception {
        run(world, List.of(new InstallEngine(ENGINE, spec.with("version", Values.text(version)))));
    }

    private static Entries spec(Played played, Connection host) throws Exception {
        Entries body = Entries.of(Map.of(
                "labels", Values.textEntries(Map.of("size", "small")),
                "environment", Values.textEntries(Map.of("COLOUR", "sky blue")),
                "on_destroy", Values.text("uninstall")));
        if (played != Played.ROCKY) {
            return Specs.of(body);
        }
        Map<String, String> mirror =
                Map.of("url", "file:///srv/rocky", "fingerprint", told(host, "cat /srv/fingerprint"));
        return Specs.of(body.with("source", Values.text("docker")).with("repository", Values.textEntries(mirror)));
    }

    private static String told(Connection host, String line) throws Exception {
        return host.look(Command.reading("sh", "-c", line)).out().strip();
    }

    private static void run(FakeHostContext world, List<Step> steps) throws Exception {
        for (Step step : steps) {
            world.nextAct();
            step.run(world);
        }
    }
}
