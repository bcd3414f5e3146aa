package io.skep.drivers.google;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.contract.CloudExampleContract;
import io.skep.drivers.contract.CloudVendor;
import io.skep.drivers.contract.LabGuests;
import io.skep.plans.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("clouds")
class GoogleSwarmTest extends CloudExampleContract<FakeCompute> {

    private final FakeCompute compute = new FakeCompute();
    private final LabGuests.Agent agent = compute.guestAgent();

    GoogleSwarmTest() {
        super(
                "google",
                CloudVendor.GOOGLE,
                List.of("manager-1", "manager-2", "manager-3", "worker-1", "worker-2"),
                new MachineSize("machine_type", "e2-small"));
    }

    @Override
    protected FakeCompute openCloud() {
        return compute;
    }

    @Override
    protected Map<String, String> environment(FakeCompute cloud) {
        Map<String, String> environment = new TreeMap<>(cloud.environment());
        environment.put("SKEP_VAR_project", "acme");
        return environment;
    }

    /** N4 machines take only Hyperdisk. */
    @Override
    protected MachineSize refuseSize(FakeCompute cloud) {
        return new MachineSize("machine_type", "n4-standard-2");
    }

    @Override
    protected Map<String, String> refusedSettings() {
        return Map.of("disk_type", "\"pd-balanced\"");
    }

    @Override
    protected LabGuests.FirstBoot firstBoot() {
        return agent;
    }

    @Override
    protected void whileBooting(LabGuests guests, Callable<String> apply) throws Exception {
        FutureTask<String> applied = new FutureTask<>(apply);
        Thread.startVirtualThread(applied);
        Await.that("the apply ends").within(Duration.ofMinutes(20)).untilAsserted(() -> {
            agent.relay(guests);
            assertThat(applied).isDone();
        });
        applied.get();
    }

    /** The first key stays in use, because skep deletes the script that holds it before it installs an engine. */
    @Override
    protected void assertHostKeyIsSecret(LabGuests guests, String name) {
        assertThat(guests.firstBoot(name)).contains("PRIVATE KEY");
        assertThat(compute.metadata(name).values()).noneMatch(value -> value.contains("PRIVATE KEY"));
    }
}
