package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code -prices=FILE}, which shows the cost of the hosts before and after a plan. */
class PricesTest extends FleetFixture {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "small" {
              count = 2
              driver "simulated" {}
            }
            host "large" {
              driver "simulated" { image = "debian-13" }
            }
            """;

    private static final String PRICES = """
            currency: EUR
            price:
              simulated:
                - { image: debian-13, hour: 0.1 }
                - { month: 4.005 }
            """;

    @BeforeEach
    void setUp() throws IOException {
        write("main.hcl", TOPOLOGY);
        write("prices.yaml", PRICES);
    }

    @Test
    void a_price_for_a_default_value_matches_a_host_that_omits_the_setting() throws IOException {
        write("prices.yaml", "currency: EUR\nprice: {simulated: [{image: debian-12, month: 7}, {month: 100}]}");

        assertThat(succeed("plan", "-prices=prices.yaml")).containsPattern("simulated debian-12 +0 +2 +0.00 +14.00");
    }

    @Test
    void a_plan_ends_with_the_host_cost_by_kind_and_in_total() {
        assertThat(succeed("plan", "-prices=prices.yaml")).contains("""

                Monthly host cost in EUR, based on prices.yaml:

                  HOSTS                BEFORE  AFTER  COST BEFORE  COST AFTER
                  simulated debian-13  0       1      0.00         73.00
                  simulated            0       2      0.00         8.01
                  total                0       3      0.00         81.01
                """);
        assertThat(succeed("plan")).doesNotContain("EUR");
    }

    @Test
    void counts_unchanged_destroyed_and_untargeted_hosts() throws IOException {
        succeed("apply", "-auto-approve");
        write("main.hcl", TOPOLOGY.replace("count = 2", "count = 1"));

        assertThat(succeed("plan", "-prices=prices.yaml"))
                .contains("  simulated debian-13  1       1      73.00        73.00\n")
                .contains("  simulated            2       1      8.01         4.01\n");
        assertThat(succeed("plan", "-prices=prices.yaml", "-target=host.large"))
                .contains("  total                3       3      81.01        81.01\n");
        assertThat(succeed("plan", "-prices=prices.yaml", "-destroy"))
                .contains("  total                3       0      81.01        0.00\n");
    }

    @Test
    void an_applied_saved_plan_still_counts_untargeted_hosts() {
        succeed("apply", "-auto-approve");
        succeed("plan", "-out=saved", "-target=host.large", "-replace=host.large");
        succeed("apply", "saved");

        assertThat(succeed("show", "-prices=prices.yaml", "saved"))
                .contains("  total                3       3      81.01        81.01\n");
    }

    @Test
    void hosts_without_a_price_are_listed() throws IOException {
        write("prices.yaml", "currency: USD\nprice: { simulated: { image: debian-13, month: 5 } }\n");

        assertThat(succeed("plan", "-prices=prices.yaml"))
                .contains(
                        "Not included because no price is listed: host.small[0] (simulated), host.small[1] (simulated).");
    }

    @Test
    void json_output_has_exact_amounts_for_a_plan_and_a_saved_plan() {
        String costs = """
                {"currency":"EUR","month":{"before":0,"after":81.01},"kinds":[\
                {"driver":"simulated","settings":{"image":"debian-13"},"hosts":{"before":0,"after":1},\
                "month":{"before":0,"after":73}},\
                {"driver":"simulated","settings":{},"hosts":{"before":0,"after":2},\
                "month":{"before":0,"after":8.01}}],"unpriced":[]}""";

        assertThat(succeed("plan", "-json", "-out=saved", "-prices=prices.yaml"))
                .contains("\"type\":\"costs\",\"costs\":" + costs);
        assertThat(succeed("show", "-json", "-prices=prices.yaml", "saved")).contains("\"costs\":" + costs);
        assertThat(succeed("show", "-prices=prices.yaml", "saved"))
                .contains("total                0       3      0.00");
    }

    @Test
    void reports_every_error_in_the_price_file_with_its_location_before_applying() throws IOException {
        Files.createDirectory(directory.resolve("office"));
        write("office/prices.hcl", """
                price "simulatd" { month = 1 }
                price "simulated" {
                  imag  = "debian-13"
                  month = "much"
                }
                price "simulated" {
                  hour  = 1
                  month = 2
                }
                """);

        RunResult result = expect(1, "apply", "-auto-approve", "-prices=office/prices.hcl");
        assertThat(result.out()).doesNotContain("Create host");
        assertThat(result.err())
                .contains("office/prices.hcl:1:1: Missing attribute")
                .contains("office/prices.hcl:1:7: Unknown driver", "Did you mean \"simulated\"?")
                .contains("office/prices.hcl:3:3: Unknown attribute", "Did you mean \"image\"?")
                .contains("office/prices.hcl:4:11: Wrong type of value")
                .contains("office/prices.hcl:6:1: Invalid price");
    }
}
