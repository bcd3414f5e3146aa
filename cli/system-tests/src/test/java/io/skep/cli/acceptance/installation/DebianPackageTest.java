package io.skep.cli.acceptance.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the .deb package. It is installed with dpkg only inside a container, so the test changes nothing on this
 * machine.
 */
@Tag("slow")
@Tag("packages")
class DebianPackageTest extends PackageContract {

    @Override
    Path unpack(Shell shell) throws InterruptedException {
        shell.succeed("dpkg-deb -x \"$PACKAGES\"/skep_*.deb .");
        return shell.directory().resolve("usr/bin/skep");
    }

    @Override
    String shareDirectory(Shell shell) {
        return shell.environment().get("INSTALLATION") + "/../../share";
    }

    @Test
    void dpkg_installs_it_on_a_system_without_java_and_removes_all_of_it() throws IOException, InterruptedException {
        String output = shellIn("dpkg")
                .with("PACKAGES", PACKAGES)
                .with("IMAGE", System.getProperty("skep.host.image"))
                .succeed("""
                        docker run --rm --network none --volume "$PACKAGES:/packages:ro" "$IMAGE" sh -ec '
                            if command -v java; then exit 1; fi
                            dpkg -i /packages/skep_*.deb
                            su admin -c "cd && export SKEP_JAVA_OPTS=-XX:AOTMode=on &&
                                skep init -example simulated && skep apply -auto-approve -summary"
                            dpkg -r skep
                            echo "left: $(find /usr -name "*skep*" -not -path "/usr/local/*")."'
                        """);

        assertThat(output).contains("Apply complete", "left: .");
    }
}
