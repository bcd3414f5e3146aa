package io.skep.drivers.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.aws.credentials.AwsCredentials;
import io.skep.drivers.contract.DriverContract.Killed;
import io.skep.drivers.contract.SimulatedTime;
import io.skep.drivers.contract.Sites;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the driver against delays, lost responses, eventual consistency and errors from AWS. */
@Tag("lab")
class AwsFaultsTest {

    @TempDir
    private Path directory;

    private final String topology = "faults" + Long.toString(System.nanoTime(), 36);
    private final Ec2TestAccount account = Ec2TestAccount.create();
    private final StrictEc2 ec2 = account.transport();

    private Site site() {
        return new Sites(directory, topology, "lineage-1").site(Ec2TestAccount.SETTINGS);
    }

    private HostTag tag(String name) {
        return new Sites(directory, topology, "lineage-1").tag(name);
    }

    @Test
    void a_lost_response_at_any_point_of_a_create_causes_no_duplicate() throws Exception {
        account.driver().create(site(), tag("alpha"));
        int mutations = ec2.mutations.size();
        int objects = account.countResources(topology);
        account.driver().destroy(site(), tag("alpha"));

        for (int lost = 1; lost <= mutations; lost++) {
            StrictEc2 losing = ec2.losingResponse(lost);
            Found host = account.driver(losing).create(site(), tag("alpha"));

            assertThat(host.ready()).as("response %d lost", lost).isTrue();
            assertThat(losing.mutations).as("response %d lost", lost).hasSizeGreaterThan(mutations);
            assertThat(account.instances(topology)).as("response %d lost", lost).hasSize(1);
            assertThat(account.countResources(topology))
                    .as("response %d lost", lost)
                    .isEqualTo(objects);
            account.driver().destroy(site(), tag("alpha"));
            assertThat(account.countResources(topology))
                    .as("response %d lost", lost)
                    .isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DescribeInstances", "CreateSecurityGroup", "RunInstances", "TerminateInstances"})
    void retries_a_throttled_request(String action) throws Exception {
        ec2.failNext(action, "RequestLimitExceeded");
        account.driver().create(site(), tag("alpha"));
        account.driver().destroy(site(), tag("alpha"));

        assertThat(account.countResources(topology)).isZero();
    }

    @Test
    void a_type_outside_the_free_plan_is_refused_with_eligible_ones() throws Exception {
        ec2.failNext("RunInstances", "InvalidParameterCombination");

        assertThatThrownBy(() -> account.driver().create(site(), tag("alpha")))
                .hasMessageContainingAll("Free plan", "instance_type", "t3.small");
        account.driver().destroy(site(), tag("alpha"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"IdempotentInstanceTerminated", "IdempotentParameterMismatch"})
    void uses_a_new_token_if_the_old_one_belongs_to_an_unlisted_terminated_instance(String code) throws Exception {
        for (int spent = 0; spent < 7; spent++) {
            ec2.failNext("RunInstances", code);
        }

        assertThat(account.driver().create(site(), tag("alpha")).ready()).isTrue();

        assertThat(account.instances(topology)).hasSize(1);
        account.driver().destroy(site(), tag("alpha"));
    }

    @ParameterizedTest(name = "visible after {0} reads")
    @ValueSource(ints = {1, 2, 3, 4})
    void does_not_duplicate_an_instance_from_a_killed_run_that_is_not_visible_yet(int hiddenReads) throws Exception {
        assertThatThrownBy(() -> account.driver(ec2.dyingAfter(5)).create(site(), tag("alpha")))
                .isInstanceOf(Killed.class)
                .hasMessageContaining("RunInstances");
        for (int reads = 0; reads < hiddenReads; reads++) {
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
        int objects = account.countResources(topology);

        assertThat(ec2.deliverDelayed()).isOne();

        assertThat(account.countResources(topology)).isEqualTo(objects);
        assertThat(account.instances(topology)).hasSize(1);
        account.driver().destroy(site(), tag("alpha"));
    }

    @Test
    void finds_resources_on_later_pages() throws Exception {
        List.of("DescribeImages", "DescribeSubnets").forEach(ec2::returnEmptyPage);
        Found host = account.driver().create(site(), tag("alpha"));

        ec2.returnEmptyPage("DescribeInstances");
        assertThat(account.driver().find(site(), tag("alpha"))).map(Found::id).contains(host.id());

        ec2.returnEmptyPage("DescribeSecurityGroups");
        account.driver().destroy(site(), tag("alpha"));
        assertThat(account.countResources(topology)).isZero();
    }

    @Test
    void a_forbidden_region_does_not_hide_hosts_in_other_regions() throws Exception {
        Found host = account.driver().create(site(), tag("alpha"));
        List<String> warnings = new ArrayList<>();
        Site listing = new Site(site().owner(), directory, site().dataDirectory(), Entries.NONE, warnings::add);
        ec2.failNext("DescribeInstances", "UnauthorizedOperation");

        assertThat(account.driver().listHosts(listing)).extracting(Tagged::host).containsExactly(host);
        assertThat(warnings).singleElement().asString().contains("do not allow ec2:DescribeInstances in ");
        account.driver().destroy(site(), tag("alpha"));
    }

    @Test
    void retries_deleting_a_group_that_aws_still_reports_as_in_use() throws Exception {
        account.driver().create(site(), tag("alpha"));
        ec2.failNext("DeleteSecurityGroup", "DependencyViolation");
        account.driver().destroy(site(), tag("alpha"));

        assertThat(account.countResources(topology)).isZero();
        assertThat(ec2.mutationActions())
                .containsSubsequence("TerminateInstances", "DeleteSecurityGroup", "DeleteSecurityGroup");
    }

    @ParameterizedTest
    @CsvSource({
        "UnauthorizedOperation, ec2:RunInstances",
        "Unsupported, other zones",
        "AuthFailure, aws sts get-caller-identity",
    })
    void an_api_error_includes_the_next_step(String code, String hint) throws Exception {
        ec2.failNext("RunInstances", code);

        assertThatThrownBy(() -> account.driver().create(site(), tag("alpha")))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining(hint);
        assertThat(account.driver().leftovers(site(), tag("alpha")))
                .hasValueSatisfying(leftover -> assertThat(leftover).startsWith("its security group skep-" + topology));
        account.driver().destroy(site(), tag("alpha"));
        assertThat(account.countResources(topology)).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "InsufficientInstanceCapacity, eu-central-1a, other zones",
        "VcpuLimitExceeded, eu-central-1, Service Quotas",
        "InstanceLimitExceeded, eu-central-1, Service Quotas",
    })
    void reports_a_capacity_shortage_with_location_and_advice(String code, String location, String advice)
            throws Exception {
        ec2.failNext("RunInstances", code);

        assertThatThrownBy(() -> account.driver().create(site(), tag("alpha")))
                .hasMessage("No t3.small is available in " + location + " (" + code + ")")
                .isInstanceOfSatisfying(CapacityException.class, e -> {
                    assertThat(e.retryable()).isFalse();
                    assertThat(e.shortage().advice()).contains(advice);
                });
        account.driver().destroy(site(), tag("alpha"));
        assertThat(account.countResources(topology)).isZero();
    }

    @Test
    void concurrent_hosts_share_one_group_and_leave_nothing_behind() throws Exception {
        Driver driver = account.driver();
        runConcurrently(name -> driver.create(site(), tag(name)));
        assertThat(account.instances(topology)).hasSize(6);
        assertThat(account.instances(topology).stream()
                        .flatMap(host -> host.networkInterfaces().getFirst().groups().stream())
                        .distinct())
                .hasSize(7);
        runConcurrently(name -> {
            driver.destroy(site(), tag(name));
            return name;
        });
        assertThat(account.countResources(topology)).isZero();
    }

    @Test
    void missing_credentials_make_the_driver_unavailable_with_a_hint() {
        Ec2Clients withoutCredentials = new Ec2Clients(
                ec2,
                AwsCredentials.resolve(
                        Optional.empty(), Map.of("HOME", directory.toString(), "AWS_EC2_METADATA_DISABLED", "true")),
                Ec2Region.STATE_CHANGE,
                Ec2Region.CONSISTENCY,
                Ec2Clients.SDK_BACKOFF,
                new SimulatedTime(),
                Map.of());
        Driver driver = new AwsDriver(() -> new Ec2Hosts(withoutCredentials));

        assertThatThrownBy(() -> driver.find(site(), tag("alpha")))
                .isInstanceOf(DriverUnavailableException.class)
                .hasMessageContaining("AWS_ACCESS_KEY_ID")
                .hasMessageContaining("aws configure");
        assertThat(ec2.destinations).isEmpty();
    }

    private interface HostAction {
        Object run(String name) throws Exception;
    }

    private static void runConcurrently(HostAction action) throws Exception {
        List<Future<?>> futures = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int number = 1; number <= 6; number++) {
                String name = "node-" + number;
                futures.add(threads.submit(() -> action.run(name)));
            }
        }
        for (Future<?> future : futures) {
            future.get();
        }
    }
}
