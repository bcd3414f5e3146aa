package io.skep.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.machine.SdkMocks;
import io.skep.drivers.contract.CloudVendor;
import io.skep.drivers.contract.LabGuests;
import io.skep.drivers.contract.MockCloud;
import io.skep.drivers.digitalocean.FakeDigitalOcean;
import io.skep.drivers.hetzner.FakeHetzner;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the whole program behind {@code ./dev live} against the mock of each cloud, whose machines are lab hosts. */
@Tag("slow")
@Tag("clouds")
class LiveOnMocksTest {

    private static final String SSH_FROM = "ssh_from = [\"198.51.100.7/32\"]\n";
    private static final String PLANTED = "planted-in-user-data";
    private static final Await RUN = Await.that("the run ends").within(Duration.ofMinutes(30));

    @TempDir
    private Path directory;

    @Test
    void passes_on_aws() throws Exception {
        passes("aws", "region = \"eu-central-1\"\n" + SSH_FROM, SdkMocks.start("aws", "MockEc2"), CloudVendor.AWS);
    }

    @Test
    void passes_on_digitalocean() throws Exception {
        passes("digitalocean", "region = \"fra1\"\n" + SSH_FROM, new FakeDigitalOcean(), CloudVendor.DIGITALOCEAN);
    }

    @Test
    void passes_on_google() throws Exception {
        MockCloud cloud = SdkMocks.start("google", "FakeCompute");
        LabGuests.Agent agent = (LabGuests.Agent) Objects.requireNonNull(SdkMocks.call(cloud, "guestAgent"));
        passes("google", "zone = \"europe-west1-b\"\n" + SSH_FROM, cloud, CloudVendor.GOOGLE, agent);
    }

    @Test
    void passes_on_hetzner() throws Exception {
        passes("hetzner", "location = \"fsn1\"\n" + SSH_FROM, new FakeHetzner(), CloudVendor.HETZNER);
    }

    @Test
    void passes_on_jclouds() throws Exception {
        String settings = """
                provider        = "openstack-nova"
                image           = "Debian*"
                security_groups = ["swarm"]
                """;
        passes("jclouds", settings, SdkMocks.start("jclouds", "FakeNovaServer"), CloudVendor.PLAIN);
    }

    @Test
    void cleans_up_after_ctrl_c_while_skep_creates_a_host() throws Exception {
        CompletableFuture<Void> requested = new CompletableFuture<>();
        CompletableFuture<Void> signaled = new CompletableFuture<>();
        try (LabGuests guests = guests(CloudVendor.DIGITALOCEAN, LabGuests.CLOUD_INIT);
                MockCloud cloud = new FakeDigitalOcean()) {
            // The cloud holds back its response to the request for the worker until the signal has arrived.
            cloud.runMachinesOn(new WatchedGuests(guests, name -> {
                if (name.contains(LiveTopology.WORKER)) {
                    requested.complete(null);
                    signaled.join();
                }
            }));
            try (LiveProcess live = start("digitalocean", "region = \"fra1\"\n" + SSH_FROM, cloud)) {
                RUN.until(requested::isDone, done -> done || !live.process().isAlive());
                assertThat(requested).as(live.output()).isDone();

                live.pressCtrlC();
                Await.that("the run stops").until(live::output, output -> output.contains("Stopping."));
                signaled.complete(null);

                assertThat(awaitExit(live, () -> {})).as(live.output()).isEqualTo(1);
                assertThat(live.report())
                        .contains("| Create the swarm | interrupted |", "Nothing is left in the account.");
                assertThat(cloud.objects()).isZero();
                assertThat(guests.firstBoots()).isEmpty();
            } finally {
                signaled.complete(null);
            }
        }
    }

    private void passes(String driver, String settings, MockCloud cloud, CloudVendor vendor) throws Exception {
        passes(driver, settings, cloud, vendor, LabGuests.CLOUD_INIT);
    }

    private void passes(
            String driver, String settings, MockCloud cloud, CloudVendor vendor, LabGuests.FirstBoot firstBoot)
            throws Exception {
        try (cloud;
                LabGuests guests = guests(vendor, firstBoot)) {
            WatchedGuests watched = new WatchedGuests(guests, _ -> {});
            cloud.runMachinesOn(watched);
            try (LiveProcess live = start(driver, settings, cloud)) {
                int exitCode = awaitExit(live, () -> {
                    if (firstBoot instanceof LabGuests.Agent agent) {
                        agent.relay(guests);
                    }
                });

                assertThat(exitCode).as(live.output()).isZero();
                assertThat(live.report())
                        .contains("Every step passed.", "| Replace the worker | passed |", "Docker Engine 2");
                assertThat(live.report() + live.output())
                        .doesNotContain(PLANTED, "PRIVATE KEY", "SWMTKN", "sun.misc.Unsafe");
            }
            assertThat(watched.runningAtBoot).as("as announced").hasSize(5).allMatch(running -> running <= 2);
            assertThat(cloud.objects()).isZero();
            assertThat(guests.firstBoots()).isEmpty();
            assertThat(directory.resolve("user/web.tar")).doesNotExist();
        }
    }

    private LabGuests guests(CloudVendor vendor, LabGuests.FirstBoot firstBoot)
            throws IOException, InterruptedException {
        return new LabGuests(Files.createDirectory(directory.resolve("guests")), vendor, firstBoot);
    }

    private LiveProcess start(String driver, String settings, MockCloud cloud) throws IOException {
        Path user = Files.createDirectory(directory.resolve("user"));
        Files.writeString(
                user.resolve("main.hcl"), """
                archive "web" {
                  file  = "web.tar"
                  build = ["sh", "%s/examples/images/make-image.sh", "web.tar", "web:1", "busybox-static"]
                }

                host "mine" {
                  driver "%s" {
                    %s
                    user_data = "#!/bin/sh\\ntrue %s\\n"
                  }
                  engine { preload = [archive.web.file] }
                }
                """.formatted(System.getProperty("skep.home"), driver, settings, PLANTED));
        Map<String, String> environment = new HashMap<>(cloud.environment());
        environment.put(LiveRun.IMAGE_VARIABLE, "web:1");
        return LiveProcess.start(driver, user, directory.resolve("work"), environment, "yes\n");
    }

    private static int awaitExit(LiveProcess live, Runnable meanwhile) throws InterruptedException {
        RUN.untilAsserted(() -> {
            meanwhile.run();
            assertThat(live.process().isAlive()).as(live.output()).isFalse();
        });
        return live.waitFor();
    }

    /** Counts the machines, and calls back before each one boots. */
    private static final class WatchedGuests implements MockCloud.Guests {

        final List<Integer> runningAtBoot = new CopyOnWriteArrayList<>();
        private final AtomicInteger running = new AtomicInteger();
        private final LabGuests guests;
        private final Consumer<String> beforeBoot;

        WatchedGuests(LabGuests guests, Consumer<String> beforeBoot) {
            this.guests = guests;
            this.beforeBoot = beforeBoot;
        }

        @Override
        public Addresses boot(String name, byte[] firstBoot) {
            runningAtBoot.add(running.incrementAndGet());
            beforeBoot.accept(name);
            return guests.boot(name, firstBoot);
        }

        @Override
        public void remove(String name) {
            guests.remove(name);
            running.decrementAndGet();
        }
    }
}
