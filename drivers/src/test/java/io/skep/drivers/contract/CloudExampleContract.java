package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a cloud's shipped example through its life with the installed skep. The cloud is a mock, and its machines are
 * {@link LabGuests} that behave like the vendor's. Requires the system properties {@code skep.home} and {@code
 * skep.installation}.
 *
 * @param <C> the mock
 */
public abstract class CloudExampleContract<C extends MockCloud> {

    /** The setting of the driver that decides a machine's size, with a value. */
    public record MachineSize(String setting, String value) {}

    /** The exit code of a plan that skep refuses for safety. */
    private static final int REFUSED = 8;

    @TempDir
    private Path directory;

    private final String example;
    private final CloudVendor vendor;
    private final List<String> hosts;
    private final MachineSize larger;

    /**
     * @param hosts the names of the example's hosts, which include {@code worker-1} and {@code worker-2}
     * @param larger a size that the mock offers and the workers do not have
     */
    protected CloudExampleContract(String example, CloudVendor vendor, List<String> hosts, MachineSize larger) {
        this.example = example;
        this.vendor = vendor;
        this.hosts = hosts;
        this.larger = larger;
    }

    /** Starts the mock, which the contract closes. */
    protected abstract C openCloud() throws IOException;

    /** Returns a size that the cloud would refuse to {@code worker-1} from now on. */
    protected abstract MachineSize refuseSize(C cloud);

    /** Returns further settings, as expressions, that {@code worker-1} gets with the refused size. */
    protected Map<String, String> refusedSettings() {
        return Map.of();
    }

    /** Returns the variables that give skep the mock and the example's inputs. */
    protected Map<String, String> environment(C cloud) {
        return cloud.environment();
    }

    /** Returns how a guest gets its user data. */
    protected LabGuests.FirstBoot firstBoot() {
        return LabGuests.CLOUD_INIT;
    }

    /** Runs an apply that creates machines. A subclass may serve the guests meanwhile. */
    protected void whileBooting(LabGuests guests, Callable<String> apply) throws Exception {
        apply.call();
    }

    /** Asserts that a container cannot impersonate its host with a key from the cloud's metadata service. */
    protected void assertHostKeyIsSecret(LabGuests guests, String name) {
        new FirstBootChecks(guests, name).assertHostKeyIsReplaced(directory);
    }

    @Test
    void creates_resizes_and_destroys_the_example() throws Exception {
        try (LabGuests guests = new LabGuests(Files.createDirectory(directory.resolve("guests")), vendor, firstBoot());
                C cloud = openCloud()) {
            cloud.runMachinesOn(guests);
            ExampleRunner skep = new ExampleRunner(example, directory, environment(cloud));
            ExampleTopology shipped = ExampleTopology.forLabGuests(example);

            create(shipped, skep, guests);
            assertThat(cloud.objects()).isPositive();
            ExampleTopology resized = resize(shipped, skep, guests);
            refuseResize(resized, skep, guests, cloud);

            resized.writeTo(directory);
            skep.succeed("destroy", "-auto-approve");
            assertThat(cloud.objects()).isZero();
            assertThat(guests.firstBoots()).isEmpty();
        }
    }

    private void create(ExampleTopology topology, ExampleRunner skep, LabGuests guests) throws Exception {
        topology.writeTo(directory);

        whileBooting(guests, () -> skep.succeed("apply", "-auto-approve"));

        assertSwarmWorks(guests, "worker-1");
        assertHostKeyIsSecret(guests, guests.named("manager"));
        assertThat(skep.succeed("plan")).contains("No changes.");
        assertThat(skep.succeed("ssh", "worker-1", "--", "echo", "logged in")).contains("logged in");
    }

    /** The successor also gets user data, which saves the boot of another machine for testing that. */
    private ExampleTopology resize(ExampleTopology topology, ExampleRunner skep, LabGuests guests) throws Exception {
        String userData =
                firstBoot().equals(LabGuests.CLOUD_INIT) ? FirstBootChecks.CLOUD_CONFIG : FirstBootChecks.SCRIPT;
        Files.writeString(directory.resolve("user-data"), userData);
        ExampleTopology resized =
                withSize(topology, 1, larger).withWorker(1, Map.of("user_data", "file(\"user-data\")"));
        resized.writeTo(directory);
        Map<String, String> before = guests.firstBoots();

        whileBooting(guests, () -> skep.succeed("apply", "-auto-approve"));

        String successor = guests.named("worker-2");
        assertThat(guests.firstBoots().keySet())
                .filteredOn(name -> !guests.firstBoot(name).equals(before.get(name)))
                .containsExactly(successor);
        assertSwarmWorks(guests, "worker-2");
        new FirstBootChecks(guests, successor).assertRan(userData);
        assertHostKeyIsSecret(guests, successor);
        assertThat(skep.succeed("plan")).contains("No changes.");
        return resized;
    }

    private void refuseResize(ExampleTopology topology, ExampleRunner skep, LabGuests guests, C cloud)
            throws Exception {
        GuestSwarmChecks swarm = new GuestSwarmChecks(guests, vendor);
        MachineSize refused = refuseSize(cloud);
        withSize(topology, 0, refused).withWorker(0, refusedSettings()).writeTo(directory);
        Map<String, String> machines = guests.firstBoots();
        List<String> nodesAndTasks = swarm.nodesAndTasks();

        CommandResult apply = skep.attempt("apply", "-auto-approve");

        assertThat(apply.exitCode()).as(apply.stdout() + apply.stderr()).isEqualTo(REFUSED);
        assertThat(apply.stderr()).contains("Error", refused.value());
        assertThat(guests.firstBoots()).isEqualTo(machines);
        assertThat(swarm.nodesAndTasks()).containsExactlyInAnyOrderElementsOf(nodesAndTasks);
    }

    private static ExampleTopology withSize(ExampleTopology topology, int worker, MachineSize size) {
        return topology.withWorker(worker, Map.of(size.setting(), '"' + size.value() + '"'));
    }

    private void assertSwarmWorks(LabGuests guests, String worker) throws InterruptedException {
        GuestSwarmChecks swarm = new GuestSwarmChecks(guests, vendor);
        swarm.assertConverged(hosts);
        swarm.assertTrafficFlowsTo(worker);
        swarm.assertNetworksFitTheLink(worker);
        swarm.applySysctlFilesAgain();
        swarm.assertTrafficFlowsTo(worker);
    }
}
