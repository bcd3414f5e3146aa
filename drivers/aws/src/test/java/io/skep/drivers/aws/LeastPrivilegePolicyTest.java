package io.skep.drivers.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.NewMachine;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.contract.Sites;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the IAM policy in docs/drivers/aws.md is sufficient and grants the least privilege. */
@Tag("lab")
class LeastPrivilegePolicyTest {

    private static final String JSON_FENCE = "```json\n";

    private final String topology = "policy" + Long.toString(System.nanoTime(), 36);
    private final Ec2TestAccount account = Ec2TestAccount.create();

    @Test
    void the_documented_policy_allows_exactly_the_actions_of_a_host_lifecycle(@TempDir Path directory)
            throws Exception {
        Sites sites = new Sites(directory, topology, "lineage-1");
        HostTag tag = sites.tag("alpha");
        Site initial = sites.site(Ec2TestAccount.SETTINGS);
        Site changed = sites.site(Ec2TestAccount.settings(Map.of(
                "ssh_from", Values.texts(List.of("203.0.113.0/24")),
                "tags", Values.textEntries(Map.of("team", "shop")))));
        Driver driver = account.driver();

        driver.checkAccount(initial);
        driver.checkCapacity(List.of(new NewMachine(initial, tag, Optional.empty())));
        Found host = driver.create(initial, tag);
        assertThat(driver.find(initial, tag)).contains(host);
        assertThat(driver.listHosts(initial)).hasSize(1);
        ((PowerControl) driver).setPower(initial, tag, PowerControl.Power.OFF);
        driver.create(changed, tag);
        driver.destroy(changed, tag);

        // RunInstances needs iam:PassRole for an instance profile. No request has that name.
        assertThat(Stream.concat(
                        account.transport().allActions.stream().map(action -> "ec2:" + action),
                        Stream.of("iam:PassRole")))
                .containsExactlyInAnyOrderElementsOf(allowedActions());
    }

    /** Returns the distinct actions of all statements in the policy. */
    private static List<String> allowedActions() throws IOException {
        String guide = Files.readString(Path.of("..", "..", "docs", "drivers", "aws.md"));
        int start = guide.indexOf(JSON_FENCE) + JSON_FENCE.length();
        Value policy = JsonDecoder.decode(guide.substring(start, guide.indexOf("```", start)));
        return Values.itemsOf((Entries) policy, "Statement").stream()
                .map(Entries.class::cast)
                .flatMap(statement -> Stream.concat(
                        Values.textOf(statement, "Action").stream(), Values.textsOf(statement, "Action").stream()))
                .distinct()
                .toList();
    }
}
