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

/** What becomes of a host when Amazon is slow, silent, forgetful or says no. */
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
    void an_answer_lost_at_any_act_of_a_creation_makes_no_second_object() throws Exception {
        account.driver().create(site(), tag("alpha"));
        int acts = ec2.acts.size();
        int objects = account.objects(topology);
        account.driver().destroy(site(), tag("alpha"));

        for (int lost = 1; lost <= acts; lost++) {
            StrictEc2 losing = ec2.losingAnswer(lost);
            Found host = account.driver(losing).create(site(), tag("alpha"));

            assertThat(host.ready()).as("answer %d lost", lost).isTrue();
            assertThat(losing.acts).as("answer %d lost", lost).hasSizeGreaterThan(acts);
            assertThat(account.instances(topology)).as("answer %d lost", lost).hasSize(1);
            assertThat(account.objects(topology)).as("answer %d lost", lost).isEqualTo(objects);
            account.driver().destroy(site(), tag("alpha"));
            assertThat(account.objects(topology)).as("answer %d lost", lost).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DescribeInstances", "CreateSecurityGroup", "RunInstances", "TerminateInstances"})
    void a_throttled_request_is_sent_again(String action) throws Exception {
        ec2.refuse(action, "RequestLimitExceeded");
        account.driver().create(site(), tag("alpha"));
        account.driver().destroy(site(), tag("alpha"));

        assertThat(account.objects(topology)).isZero();
    }

    @Test
    void a_token_whose_instance_has_ended_and_is_not_shown_any_more_is_followed_by_another() throws Exception {
        ec2.refuse("RunInstances", "IdempotentInstanceTerminated");

        assertThat(account.driver().create(site(), tag("alpha")).ready()).isTrue();

        assertThat(account.instances(topology)).hasSize(1);
        account.driver().destroy(site(), tag("alpha"));
    }

    @ParameterizedTest(name = "shown after {0} looks")
    @ValueSource(ints = {1, 2, 3, 4})
    void an_instance_that_a_killed_run_started_and_nobody_sees_yet_is_not_started_twice(int late) throws Exception {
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
    void a_request_that_arrives_after_it_was_sent_again_makes_nothing_twice(String action) throws Exception {
        ec2.delay(action);
        account.driver().create(site(), tag("alpha"));
        int objects = account.objects(topology);

        assertThat(ec2.arrive()).isOne();

        assertThat(account.objects(topology)).isEqualTo(objects);
        assertThat(account.instances(topology)).hasSize(1);
        account.driver().destroy(site(), tag("alpha"));
    }

    @Test
    void what_stands_on_a_later_page_is_found() throws Exception {
        List.of("DescribeImages", "DescribeSubnets").forEach(ec2::page);
        Found host = account.driver().create(site(), tag("alpha"));

        ec2.page("DescribeInstances");
        assertThat(account.driver().find(site(), tag("alpha"))).map(Found::id).contains(host.id());

        ec2.page("DescribeSecurityGroups");
        account.driver().destroy(site(), tag("alpha"));
        assertThat(account.objects(topology)).isZero();
    }

    @Test
    void a_region_that_may_not_be_asked_does_not_hide_the_hosts_of_others() throws Exception {
        Found host = account.driver().create(site(), tag("alpha"));
        List<String> unasked = new ArrayList<>();
        Site listing = new Site(site().owner(), folder, site().ownFolder(), Entries.NONE, unasked::add);
        ec2.refuse("DescribeInstances", "UnauthorizedOperation");

        assertThat(account.driver().ours(listing)).extracting(Tagged::host).containsExactly(host);
        assertThat(unasked).singleElement().asString().contains("do not allow ec2:DescribeInstances in ");
        account.driver().destroy(site(), tag("alpha"));
    }

    @Test
    void a_group_that_amazon_still_believes_in_use_goes_a_little_later() throws Exception {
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
    void a_refusal_says_what_to_do(String code, String hint) throws Exception {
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
    void what_amazon_has_no_more_of_is_told_in_parts(String code, String place, String advice) throws Exception {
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
    void hosts_made_and_destroyed_at_once_share_one_group_and_leave_nothing() throws Exception {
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
    void without_credentials_nothing_is_said_about_hosts_but_what_to_type() {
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
