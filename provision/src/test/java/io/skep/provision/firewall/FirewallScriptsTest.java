package io.skep.provision.firewall;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.LocalShell;
import io.skep.provision.facts.HostFacts;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the installation of nftables in a real shell with a stub apt-get. */
class FirewallScriptsTest {

    @ParameterizedTest
    @CsvSource({
        "/nowhere, none,     0, update nftables netbase",
        ".,        none,     0, update nftables",
        "/nowhere, netbase,  0, update nftables netbase",
        "/nowhere, nftables, 1, update nftables"
    })
    void installs_the_names_of_protocols_with_nftables_if_it_can(
            String protocols, String unavailable, int exit, String ran, @TempDir Path directory) throws Exception {
        LocalShell shell = new LocalShell(directory);
        shell.stub("apt-get", "for last; do :; done; printf '%s ' $last >> ran; [ $last != " + unavailable + " ]");
        String line = FirewallScripts.installNftables(HostFacts.parse("system=debian\npackages=apt-get\n"))
                .orElseThrow()
                .line();

        assertThat(shell.run(line.replace("/etc/protocols", protocols)).exit()).isEqualTo(exit);

        assertThat(directory.resolve("ran")).content().isEqualTo(ran + " ");
    }
}
