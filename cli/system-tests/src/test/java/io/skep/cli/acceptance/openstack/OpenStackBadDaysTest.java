package io.skep.cli.acceptance.openstack;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests failures of a real cloud, and changes that others make. The host has no engine, so nothing waits for its boot. */
@Tag("slow")
@Tag("openstack")
@Tag("alone")
class OpenStackBadDaysTest {
    private static final String SHOW = "server show bad-a";
    private static final String SMALL = "flavor = \"m1.small\"";
    private static final String ON_VOLUME = "flavor = \"diskless\"\ndisk_size = \"5g\"";

    @RegisterExtension
    private final RealOpenStack cloud = new RealOpenStack();

    @TempDir
    private Path directory;

    private Skep skep;

    @BeforeEach
    void logIn() throws InterruptedException {
        skep = new Skep(directory, cloud.openrc());
    }

    @AfterEach
    void destroy() throws InterruptedException {
        cloud.asAdministrator("quota set --instances 10 --floating-ips 50 --gigabytes 1000 --secgroup-rules 100 shop");
        skep.succeed("destroy", "-auto-approve");
    }

    private void declare(String settings) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), """
                skep { name = "bad" }
                host "a" {
                  driver "openstack" {
                    image         = "debian-13*"
                    floating_pool = "public"
                    ssh_from      = ["%s", "2001:DB8:0::/48"]
                    open_ports    = ["1-65535/udp"]
                    %s
                  }
                }
                """.formatted(RealOpenStack.OWN_RANGE, settings));
    }

    private void applyAndExpectAnEmptyPlan() throws InterruptedException {
        skep.succeed("apply", "-auto-approve");
        skep.succeed("plan", "-detailed-exitcode");
    }

    /** Runs a command that must stop before its first step. */
    private String refuse(String command) throws InterruptedException {
        return expect(ExitCode.REFUSED, command);
    }

    private String fail(String command) throws InterruptedException {
        return expect(ExitCode.PARTIAL, command);
    }

    private String expect(ExitCode code, String command) throws InterruptedException {
        Result result = skep.run(command, "-auto-approve");
        assertThat(result.exitCode()).as(result.text()).isEqualTo(code.number());
        return result.text().replaceAll("\\s+", " ");
    }

    /** Kills an apply as soon as a table of the cloud's database has a row. The client is too slow to see that moment. */
    private void killApplyAt(String rows) throws InterruptedException {
        RunningProcess apply = skep.start("apply", "-auto-approve");
        try {
            cloud.exec("for _ in {1..600}; do mariadb -Ne \"SELECT 1 FROM " + rows
                    + "\" | grep -q 1 && exit; sleep .1; done; false");
            assertThat(apply.process().isAlive()).as(apply.text()).isTrue();
        } finally {
            apply.process().destroyForcibly().waitFor();
        }
    }

    @Test
    void an_apply_that_is_killed_during_the_build_is_completed_with_the_same_server() throws Exception {
        declare("");
        cloud.asAdministrator("quota set --instances 1 --floating-ips 1 shop");
        killApplyAt("nova.instances WHERE vm_state = 'building' AND deleted = 0");
        String id = cloud.field(SHOW, "id");

        applyAndExpectAnEmptyPlan();

        assertThat(cloud.asMember("server list -f value -c ID")).containsExactly(id);
        assertThat(cloud.field(SHOW, "flavor"))
                .as("the smallest flavor whose disk holds the image")
                .contains("m1.small");
    }

    @Test
    void a_destroy_after_a_kill_removes_the_volume_that_was_being_filled() throws Exception {
        declare(ON_VOLUME);
        killApplyAt("cinder.volumes WHERE status IN ('creating', 'downloading')");

        assertThat(skep.succeed("destroy", "-auto-approve")).contains("1 destroyed");
    }

    @Test
    void a_server_that_is_still_being_deleted_is_planned_as_a_new_machine() throws Exception {
        declare(SMALL);
        applyAndExpectAnEmptyPlan();
        String id = cloud.field(SHOW, "id");
        // The deletion waits for the hypervisor, which the test holds for the time of a plan.
        cloud.exec("systemctl kill --signal=STOP nova-compute");
        try {
            cloud.asMember("server delete " + id);
            assertThat(skep.succeed("plan")).contains("host.a will be created");
        } finally {
            cloud.exec("systemctl kill --signal=CONT nova-compute");
        }

        applyAndExpectAnEmptyPlan();

        assertThat(cloud.field(SHOW, "id")).isNotEqualTo(id);
    }

    @Test
    void a_server_that_finds_no_hypervisor_is_replaced_once_its_flavor_fits() throws Exception {
        declare("flavor = \"larger-than-the-host\"");
        assertThat(fail("apply")).contains("No valid host was found", "Choose another zone or flavor");
        assertThat(cloud.field(SHOW, "status")).isEqualTo("ERROR");

        declare(SMALL);
        applyAndExpectAnEmptyPlan();

        assertThat(cloud.asMember("server list -f value -c Status")).containsExactly("ACTIVE");
    }

    @Test
    void the_plan_refuses_what_a_quota_or_a_flavor_cannot_hold() throws Exception {
        declare("flavor = \"m1.tiny\"");
        assertThat(refuse("apply")).contains("needs a disk of 4 GiB, but would get 1 GiB");

        declare(ON_VOLUME);
        cloud.asAdministrator("quota set --instances 0 shop");
        assertThat(refuse("apply")).contains("may have 0 instances", "Nothing was changed");
        cloud.asAdministrator("quota set --instances 1 --floating-ips 0 shop");
        assertThat(refuse("apply")).contains("may have 0 floating IPs", "Nothing was changed");
        cloud.asAdministrator("quota set --floating-ips 1 --gigabytes 4 shop");
        assertThat(refuse("apply")).contains("may have 4 GiB of volumes", "Nothing was changed");

        cloud.asAdministrator("quota set --gigabytes 5 --secgroup-rules 8 --force shop");
        assertThat(fail("apply")).contains("No security group rule is available");
        assertThat(cloud.asMember("server list -f value")).isEmpty();

        cloud.asAdministrator("quota set --secgroup-rules 100 shop");
        applyAndExpectAnEmptyPlan();
    }

    @Test
    void a_network_without_a_router_is_named_and_can_be_corrected() throws Exception {
        cloud.asMember(
                "network create lonely && openstack subnet create --network lonely --subnet-range 10.1.0.0/24 lonely");
        declare(SMALL + "\nnetwork = \"lonely\"");
        assertThat(fail("apply")).contains("No router connects the host's network to its floating_pool");

        declare(SMALL + "\nnetwork = \"private\"");
        applyAndExpectAnEmptyPlan();

        cloud.asMember("network delete lonely");
    }

    @Test
    void a_token_that_expires_during_the_apply_is_renewed() throws Exception {
        declare(SMALL);
        String rejections = "grep -c 'servers.* 401)' /var/log/nova/nova-api.log || true";
        int before = Integer.parseInt(cloud.exec(rejections).getFirst());
        setTokenLifetime(Duration.ofSeconds(5));
        try {
            skep.succeed("apply", "-auto-approve");
        } finally {
            setTokenLifetime(Duration.ofHours(1));
        }

        assertThat(Integer.parseInt(cloud.exec(rejections).getFirst())).isGreaterThan(before);
        skep.succeed("plan", "-detailed-exitcode");
    }

    private void setTokenLifetime(Duration lifetime) throws InterruptedException {
        cloud.exec("crudini --set /etc/keystone/keystone.conf token expiration " + lifetime.toSeconds()
                + " && systemctl restart keystone");
        Await.that("Keystone is back").untilAsserted(() -> cloud.asMember("token issue"));
    }

    @Test
    void what_operators_and_colleagues_do_to_a_server_costs_neither_it_nor_its_address() throws Exception {
        declare(SMALL);
        applyAndExpectAnEmptyPlan();
        String id = cloud.field(SHOW, "id");
        List<String> addresses = cloud.asMember("floating ip list -f value");

        cloud.asAdministrator("server set --state error " + id);
        applyAndExpectAnEmptyPlan();

        // Nova gives a guest a minute to shut down, so the apply meets the task.
        cloud.asMember("server stop " + id);
        applyAndExpectAnEmptyPlan();

        cloud.asMember("server pause " + id);
        applyAndExpectAnEmptyPlan();

        cloud.asMember("server resize --wait --flavor m1.medium " + id);
        assertThat(skep.succeed("plan")).contains("\"m1.medium\" -> \"m1.small\"");
        declare("flavor = \"m1.medium\"");
        skep.succeed("plan", "-detailed-exitcode");
        cloud.asMember("server resize confirm " + id);

        cloud.asMember("server lock " + id);
        assertThat(fail("destroy")).contains("is locked");
        cloud.asMember("server unlock " + id);

        assertThat(cloud.field(SHOW, "id")).isEqualTo(id);
        assertThat(cloud.asMember("floating ip list -f value")).isEqualTo(addresses);
    }

    @Test
    void a_deleted_application_credential_is_named_and_the_state_keeps_the_server() throws Exception {
        declare(SMALL);
        Skep member = skep;
        skep = new Skep(directory, cloud.applicationCredential("revoked"));
        applyAndExpectAnEmptyPlan();
        cloud.asMember("application credential delete revoked");

        assertThat(fail("destroy")).contains("rejected the credentials", "Could not find Application Credential");

        assertThat(cloud.field(SHOW, "status")).isEqualTo("ACTIVE");
        skep = member;
        assertThat(skep.succeed("destroy", "-auto-approve")).contains("1 destroyed");
    }
}
