package io.skep.provision.engine.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.Specs;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.PlayedEngine;
import io.skep.provision.engine.step.InstallEngine;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineSourceTest {

    private static final Entries DOCKERS = Entries.of(Map.of("source", Values.text("docker")));
    private static final Entries NONE = Entries.of(Map.of("source", Values.text("none")));
    private static final Entries SCRIPT = Entries.of(Map.of(
            "source", Values.text("script"),
            "version", Values.text("28"),
            "script", Values.textEntries(Map.of("url", "https://get.example.org", "sha256", "ab".repeat(32)))));
    private static final String CE_THERE = "docker-ce 2>";
    private static final String DISTRIBUTED_THERE = "docker.io 2>";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://a.example.org | ''               | repository needs url and fingerprint together
            https://a.example.org | ABCD             | must be 40 hexadecimal digits
            https://me:pw@a.org   | %s               | belong into /etc/apt/auth.conf.d
            mirror                | %s               | repository.url must be an address
            """)
    void a_repository_of_ones_own_needs_an_address_and_the_whole_fingerprint(
            String url, String fingerprint, String problem) {
        Entries repository = Values.textEntries(
                fingerprint.isEmpty()
                        ? Map.of("url", url)
                        : Map.of("url", url, "fingerprint", fingerprint.replace("%s", "0".repeat(40))));

        assertThat(Specs.problems(DOCKERS.with("repository", repository)))
                .singleElement()
                .asString()
                .contains(problem)
                .doesNotContain("pw");
    }

    @Test
    void a_repository_without_its_source_and_a_version_that_is_none_are_refused() {
        assertThat(Specs.problems(Entries.of(Map.of(
                        "repository", Values.textEntries(Map.of("channel", "test")), "version", Values.text(">= 28")))))
                .anySatisfy(problem -> assertThat(problem).contains("write source = \"docker\" beside it"))
                .anySatisfy(problem -> assertThat(problem).contains("version is \">= 28\"; write a version"))
                .hasSize(2);
    }

    @Test
    void an_engine_of_the_distribution_makes_room_for_dockers_where_that_is_asked_for() throws Exception {
        PlayedEngine engine = PlayedEngine.runs("20.10.24");
        engine.host.answers(CE_THERE, 1, "");
        engine.host.answers("madison docker-ce", 0, " docker-ce | 5:20.10.24-1 | http://m b/stable amd64 Packages\n");

        install(engine, DOCKERS.with("version", Values.text("20.10")));

        assertThat(engine.host.changes())
                .anySatisfy(line -> assertThat(line).contains("apt install", "docker-ce=5:20.10.24-1"));
    }

    @Test
    void an_engine_from_docker_is_left_alone_where_no_source_is_written_and_the_message_names_it() {
        PlayedEngine engine = PlayedEngine.runs("28.5.2");
        engine.host.answers(DISTRIBUTED_THERE, 1, "");
        engine.host.answers(CE_THERE, 0, "");

        assertThatThrownBy(() -> install(engine, Entries.of(Map.of("version", Values.text("29")))))
                .isInstanceOf(UserError.class)
                .hasMessage(
                        "alpha: Docker Engine 28.5.2 is there, but not from the distribution's own packages, so skep"
                                + " cannot make it 29. Write source = \"docker\", or change it by hand");
        assertThat(engine.host.changes()).isEmpty();
    }

    @Test
    void with_none_an_engine_is_taken_as_it_is_and_never_installed() throws Exception {
        PlayedEngine there = PlayedEngine.runs("28.5.2");
        install(there, NONE.with("version", Values.text("28")));
        assertThat(there.host.changes()).isEmpty();

        PlayedEngine missing = new PlayedEngine();
        assertThatThrownBy(() -> install(missing, NONE))
                .isInstanceOf(UserError.class)
                .hasMessage(
                        "alpha: source = \"none\" keeps skep from installing Docker Engine. Install Docker Engine there"
                                + " by hand; skep then configures it");
        assertThat(missing.host.changes()).isEmpty();
    }

    @Test
    void a_script_that_fails_is_not_run_a_second_time_and_what_it_said_is_told() {
        PlayedEngine engine = new PlayedEngine();
        engine.host.answers("echo 28", 0, "28\n").answers("VERSION=28", 1, "no room\n");

        assertThatThrownBy(() -> install(engine, SCRIPT))
                .hasMessage("alpha: Docker Engine could not be installed: no room");

        assertThat(engine.host.changes())
                .filteredOn(line -> line.contains("VERSION="))
                .hasSize(1);
        assertThat(engine.host.changes()).last().isEqualTo(EngineFiles.RESTORE.line());
    }

    @Test
    void why_a_file_did_not_come_is_told_and_nothing_is_run() {
        PlayedEngine engine = new PlayedEngine();
        engine.host.answers("curl", 1, "E: https://get.example.org cannot be fetched\n");

        assertThatThrownBy(() -> install(engine, SCRIPT))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("alpha: Docker Engine could not be installed: E: https://get.example.org");

        assertThat(engine.host.changes()).noneMatch(line -> line.contains("VERSION="));
    }

    @Test
    void the_reason_is_told_though_the_settings_cannot_be_taken_back() {
        PlayedEngine engine = new PlayedEngine();
        engine.host.answers("echo 28", 0, "28\n").answers("VERSION=28", 1, "no room\n");
        engine.host.answers(EngineFiles.RESTORE.line(), 1, "read-only file system");

        assertThatThrownBy(() -> install(engine, SCRIPT))
                .hasMessageContaining("no room")
                .satisfies(failure -> assertThat(failure.getSuppressed())
                        .singleElement()
                        .asString()
                        .contains("read-only file system"));
    }

    private static Entries install(PlayedEngine engine, Entries spec) throws Exception {
        FakeHostContext world = new FakeHostContext(Path.of("/nowhere")).host("alpha", engine.host);
        return new InstallEngine(Address.of("engine", "alpha"), spec).run(world);
    }
}
