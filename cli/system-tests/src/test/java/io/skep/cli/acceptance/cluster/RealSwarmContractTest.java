package io.skep.cli.acceptance.cluster;

import io.skep.cli.acceptance.harness.EngineTunnel;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.contract.ContractHosts;
import io.skep.cli.contract.SwarmContract;
import io.skep.plans.remote.Connection;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Shows that the contract of the simulated swarm describes a real one, on the current engine. */
@Tag("slow")
@Tag("contract")
@Tag("alone")
class RealSwarmContractTest extends SwarmContract {
    private static final String NAME = "contract";

    private static final String TOPOLOGY = """
            skep {
              name = "contract"
            }

            archive "programs" {
              file = "images/programs.tar"
              build = [
                "sh", "../images/make-image.sh", "images/programs.tar",
                "localhost:1/sleep:1,localhost:1/sleep:2,localhost:1/true:1,localhost:1/false:1", "busybox-static",
              ]
            }

            host "node" {
              for_each = toset(["a", "b", "c", "d"])
              name     = each.key
              driver "lab" {
                system       = "debian:trixie"
                engine_suite = "sid"
                with_engine  = true
              }
              engine {
                preload = [archive.programs.file]
                options = { features = { containerd-snapshotter = true } }
              }
            }
            """;

    @TempDir
    private static Path root;

    private final Lab lab = new Lab(NAME);
    private final Map<String, EngineTunnel> tunnels = new HashMap<>();

    @Override
    protected ContractHosts createHosts() throws Exception {
        Example.fromText(TOPOLOGY, NAME, root).skep().succeed("apply", "-auto-approve");
        return new RealHosts();
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        tunnels.values().forEach(EngineTunnel::closeIdleStreams);
        lab.removeAll();
    }

    private EngineTunnel tunnel(String host) {
        return tunnels.computeIfAbsent(host, _ -> new EngineTunnel(NAME + "-" + host));
    }

    private final class RealHosts implements ContractHosts {
        @Override
        public boolean areSimulated() {
            return false;
        }

        @Override
        public Connection connection(String host) {
            return tunnel(host);
        }

        @Override
        public String address(String host) throws InterruptedException {
            return lab.address(host);
        }

        @Override
        public void freeze(String host) throws InterruptedException {
            lab.docker("pause", NAME + "-" + host);
        }

        @Override
        public void thaw(String host) throws InterruptedException {
            lab.docker("unpause", NAME + "-" + host);
        }

        @Override
        public void restartEngine(String host) throws InterruptedException {
            tunnel(host).closeIdleStreams();
            lab.exec(host, "systemctl", "restart", "docker");
        }

        @Override
        public void pause() throws InterruptedException {
            Thread.sleep(500);
        }
    }
}
