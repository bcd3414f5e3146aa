package io.skep.provision.engine.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.CommandResult;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.ProgressWarnings;
import io.skep.provision.engine.daemon.FakeEngineHost;
import io.skep.provision.fake.FakeHost;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstallBuildxTest {
    private static final Address IMAGE = Address.of("image", "app");
    private static final Address HOST = Address.of("host", "alpha");

    private final FakeHost host = FakeEngineHost.runningVersion("26.1.5").host;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            debian        | systemd | apt-get | docker.io           | --no-remove docker-buildx
            ubuntu        | systemd | apt-get | docker-ce           | --no-remove docker-buildx-plugin
            fedora        | systemd | dnf     | rpm -q moby-engine  | install docker-buildx
            rocky         | systemd | dnf     | rpm -q docker-ce    | install docker-buildx-plugin
            opensuse-leap | systemd | zypper  | rpm -q docker       | install --no-recommends docker-buildx
            alpine        | openrc  | apk     | apk info -e docker  | add docker-cli-buildx
            arch          | systemd | pacman  | pacman -Q docker    | -S --needed docker-buildx
            """)
    void installs_the_package_of_the_source_that_the_engine_came_from(
            String system, String init, String manager, String origin, String installation) throws Exception {
        host.stub("os-release", 0, "system=%s\nversion=9\ninit=%s\npackages=%s\n".formatted(system, init, manager));
        host.stub("dpkg-query", 1, "").stub(origin, 0, "").stub(InstallBuildx.HAS_BUILDKIT, 1, "");
        host.stub("buildx", () -> {
            host.stub(InstallBuildx.HAS_BUILDKIT, 0, "");
            return new CommandResult(0, "", "");
        });

        assertThat(run().progressLines()).isEmpty();
        assertThat(run().progressLines()).isEmpty();

        assertThat(host.changes()).singleElement().asString().containsPattern(Pattern.quote(installation) + "\\s");
    }

    @Test
    void warns_if_the_source_has_no_such_package() throws Exception {
        host.stub("docker.io", 0, "").stub(InstallBuildx.HAS_BUILDKIT, 1, "");
        host.stub("buildx", 100, "E: Unable to locate package docker-buildx\n");

        FakeHostContext context = run();

        ExpectedWarnings.assertRaised(ProgressWarnings.HOST_STEP_INCOMPLETE, context.shownText());
        assertThat(context.progressLines().getLast())
                .startsWith("warning: alpha has only Docker's legacy builder")
                .endsWith("E: Unable to locate package docker-buildx");
    }

    @Test
    void uses_no_repository_for_an_engine_that_is_not_to_come_from_one() {
        for (String source : List.of("none", "archive", "bundle")) {
            assertThat(InstallBuildx.before(IMAGE, HOST, Entries.NONE.with("source", Values.text(source))))
                    .isEmpty();
        }
    }

    private FakeHostContext run() throws Exception {
        FakeHostContext context = new FakeHostContext(directory).withHost("alpha", host);
        InstallBuildx.before(IMAGE, HOST, Entries.NONE).getFirst().run(context);
        return context;
    }
}
