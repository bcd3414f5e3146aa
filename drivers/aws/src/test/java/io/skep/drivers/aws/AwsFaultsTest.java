package io.skep.drivers.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.contract.DriverContract.Killed;
import io.skep.drivers.contract.Sites;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.exception.SdkClientException;

/** Tests the driver against delays, lost responses, eventual consistency and errors from AWS. */
@Tag("lab")
class AwsFaultsTest {

    @TempDir
    private Path folder;

    private final String topology = "faults" + Long.toString(System.nanoTime(), 36);
    private final Account account = Account.ofThisTest();
    private final StrictEc2 ec2 = account.way();

    private Site site() {
        return new Sites(folder, topology, "lineage-1").site(Account.SETTINGS);
    }

    private HostTag tag(String name) {
        return new Sites(folder, topology, "lineage-1").tag(name);
    }

    @Test
    void a_lost_response_at_any_point_of_a_create_causes_no_duplicate() throws Exception {
        account.driver().create(site(), tag("alpha"));
        int acts = ec2.acts.size();
        int objects = account.objects(topology);
        account.driver().destroy(site(), tag("alpha"));

        for (int lost = 1; lost <= acts; lost++) {
            StrictEc2 losing = ec2.losingAnswer(lost);
            Found host = account.driver(losing).create(site(), tag("alpha"));

            assertThat(host.ready()).as("response %d lost", lost).isTrue();
            assertThat(losing.acts).as("response %d lost", lost).hasSizeGreaterThan(acts);
            assertThat(account.instances(topology)).as("response %d lost", lost).hasSize(1);
            assertThat(account.objects(topology)).as("response %d lost", lost).isEqualTo(objects);
            account.driver().destroy(site(), tag("alpha"));
            assertThat(account.objects(topology)).as("response %d lost", lost).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DescribeInstances", "CreateSecurityGroup", "RunInstances", "TerminateInstances"})
    void retries_a_throttled_request(String action) throws Exception {
        ec2.refuse(action, "RequestLimitExceeded");
        account.driver().create(site(), tag("alpha"));
        account.driver().destroy(site(), tag("alpha"));

        assertThat(account.objects(topology)).isZero();
    }

    @Test
    void uses_a_new_token_if_the_old_one_belongs_to_an_unlisted_terminated_instance() throws Exception {
        ec2.refuse("RunInstances", "IdempotentInstanceTerminated");

        assertThat(account.driver().create(site(), tag("alpha")).ready()).isTrue();

        assertThat(account.instances(topology)).hasSize(1);
        account.driver().destroy(site(), tag("alpha"));
    }

    @ParameterizedTest(name = "visible after {0} reads")
    @ValueSource(ints = {1, 2, 3, 4})
    void does_not_duplicate_an_instance_from_a_killed_run_that_is_not_visible_yet(int late) throws Exception {
        assertThatThrownBy(() -> account.driver(ec2.dyingAfter(5)).create(site(), tag("alpha")))
                .isInstanceOf(Killed.class)
                .hasMessageContaining("RunInstances");
        for (int looks = 0; looks < late; looks++) {
            ec2.hide("DescribeInstances");
        }
        Found host = account.driver().create(site(), tag("alpha"));

        assertThat(account.instances(topology)).singleElement().satisfies(instance -> {
            assertThat(instance.instanceId()).isEqualTo(host.id());
        });
        account.driver().destroy(site(), tag("alpha"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"CreateSecurityGroup", "RunInstances"})
    void a_request_that_arrives_after_its_retry_causes_no_duplicate(String action) throws Exception {
        ec2.delay(action);
        account.driver().create(site(), tag("alpha"));
        int objects = account.objects(topology);

        assertThat(ec2.arrive()).isOne();

        assertThat(account.objects(topology)).isEqualTo(objects);
        assertThat(account.instances(topology)).hasSize(1);
        account.driver().destroy(site(), tag("alpha"));
    }

    @Test
    void finds_resources_on_later_pages() throws Exception {
        List.of("DescribeImages", "DescribeSubnets").forEach(ec2::page);
        Found host = account.driver().create(site(), tag("alpha"));

        ec2.page("DescribeInstances");
        assertThat(account.driver().find(site(), tag("alpha"))).map(Found::id).contains(host.id());

        ec2.page("DescribeSecurityGroups");
        account.driver().destroy(site(), tag("alpha"));
        assertThat(account.objects(topology)).isZero();
    }

    @Test
    void a_forbidden_region_does_not_hide_hosts_in_other_regions() throws Exception {
        Found host = account.driver().create(site(), tag("alpha"));
        List<String> unasked = new ArrayList<>();
        Site listing = new Site(site().owner(), folder, site().ownFolder(), Entries.NONE, unasked::add);
        ec2.refuse("DescribeInstances", "UnauthorizedOperation");

        assertThat(account.driver().ours(listing)).extracting(Tagged::host).containsExactly(host);
        assertThat(unasked).singleElement().asString().contains("do not allow ec2:DescribeInstances in ");
        account.driver().destroy(site(), tag("alpha"));
    }

    @Test
    void retries_deleting_a_group_that_aws_still_reports_as_in_use() throws Exception {
        account.driver().create(site(), tag("alpha"));
        ec2.refuse("DeleteSecurityGroup", "DependencyViolation");
        account.driver().destroy(site(), tag("alpha"));

        assertThat(account.objects(topology)).isZero();
        assertThat(ec2.actions())
                .containsSubsequence("TerminateInstances", "DeleteSecurityGroup", "DeleteSecurityGroup");
    }

    @ParameterizedTest
    @CsvSource({
        "UnauthorizedOperation, ec2:RunInstances",
        "Unsupported, other zones",
        "AuthFailure, aws sts get-caller-identity",
    })
    void an_api_error_includes_the_next_step(String code, String hint) throws Exception {
        ec2.refuse("RunInstances", code);

        assertThatThrownBy(() -> account.driver().create(site(), tag("alpha")))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining(hint);
        assertThat(account.driver().remains(site(), tag("alpha")))
                .hasValueSatisfying(left -> assertThat(left).startsWith("its security group skep-" + topology));
        account.driver().destroy(site(), tag("alpha"));
        assertThat(account.objects(topology)).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "InsufficientInstanceCapacity, eu-central-1a, other zones",
        "VcpuLimitExceeded, eu-central-1, Service Quotas",
        "InstanceLimitExceeded, eu-central-1, Service Quotas",
    })
    void reports_a_capacity_shortage_with_location_and_advice(String code, String place, String advice) throws Exception {
        ec2.refuse("RunInstances", code);

        assertThatThrownBy(() -> account.driver().create(site(), tag("alpha")))
                .hasMessage("No t3.small is to be had in " + place + " (" + code + ")")
                .isInstanceOfSatisfying(CapacityException.class, full -> {
                    assertThat(full.retryable()).isFalse();
                    assertThat(full.shortage().advice()).contains(advice);
                });
        account.driver().destroy(site(), tag("alpha"));
        assertThat(account.objects(topology)).isZero();
    }

    @Test
    void concurrent_hosts_share_one_group_and_leave_nothing_behind() throws Exception {
        Driver driver = account.driver();
        atOnce(name -> driver.create(site(), tag(name)));
        assertThat(account.instances(topology)).hasSize(6);
        assertThat(account.instances(topology).stream()
                        .flatMap(host -> host.networkInterfaces().getFirst().groups().stream())
                        .distinct())
                .hasSize(7);
        atOnce(name -> {
            driver.destroy(site(), tag(name));
            return name;
        });
        assertThat(account.objects(topology)).isZero();
    }

    @Test
    void missing_credentials_make_the_driver_unavailable_with_a_hint() {
        Ec2Clients nobody = new Ec2Clients(
                ec2,
                () -> {
                    throw SdkClientException.create("none in the chain");
                },
                Ec2Region.STATE_CHANGE,
                Ec2Region.CONSISTENCY);
        Driver driver = new AwsDriver(() -> new Ec2Hosts(nobody));

        assertThatThrownBy(() -> driver.find(site(), tag("alpha")))
                .isInstanceOf(DriverUnavailableException.class)
                .hasMessageContaining("AWS_ACCESS_KEY_ID")
                .hasMessageContaining("aws configure");
        assertThat(ec2.hosts).isEmpty();
    }

    private interface Act {
        Object on(String name) throws Exception;
    }

    private static void atOnce(Act act) throws Exception {
        List<Future<?>> running = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int number = 1; number <= 6; number++) {
                String name = "node-" + number;
                running.add(threads.submit(() -> act.on(name)));
            }
        }
        for (Future<?> each : running) {
            each.get();
        }
    }
}
