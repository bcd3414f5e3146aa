package io.skep.drivers.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.PoweredContract;
import io.skep.drivers.support.HostLabels;
import io.skep.drivers.vm.SshReadiness;
import io.skep.plans.testing.HostJournals;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** Runs the driver contract for the lab driver against a real engine. */
@Tag("slow")
@Tag("hosts")
class RealLabTest extends PoweredContract {

    private final DockerCli docker = new DockerCli.Installed();

    @Override
    protected Driver driver() {
        HostJournals.watch("label=io.skep.topology=" + topology);
        return new LabDriver(docker, _ -> SshReadiness.ofMachine(), LocalMachine.current());
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        return new LabDriver(
                new CrashingDocker(docker, mutations), _ -> SshReadiness.ofMachine(), LocalMachine.current());
    }

    @Override
    protected int objects() throws Exception {
        return ownedObjectIds().toList().size();
    }

    private Stream<String> ownedObjectIds() throws Exception {
        String label = "label=io.skep.topology=" + topology;
        String containers = docker.runChecked(LabCommands.docker("ps", "--all", "--quiet", "--filter", label));
        String networks = docker.runChecked(LabCommands.docker("network", "ls", "--quiet", "--filter", label));
        return Stream.concat(containers.lines(), networks.lines());
    }

    @Override
    protected Object foreign(HostTag tag) throws Exception {
        String image = new HostImage(docker, LocalMachine.current())
                .ensure(LabSettings.of(sites().site(settings()).settings()), sites().site(settings()));
        docker.runChecked(LabCommands.docker("create", "--name", HostLabels.localName(tag), image, "/bin/true"));
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) throws Exception {
        return docker.runChecked(LabCommands.docker("inspect", HostLabels.localName(tag)));
    }

    @AfterEach
    void clean_up() throws Exception {
        docker.run(LabCommands.docker("rm", "--force", "--volumes", topology + "-alpha", topology + "-beta"));
        docker.run(LabCommands.docker("network", "rm", "skep-" + topology));
        assertThat(ownedObjectIds()).isEmpty();
    }
}
