package io.skep.plans.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ResourceOutputsTest {

    @Test
    void the_outputs_of_a_kind_can_be_read_during_concurrent_updates() throws Exception {
        ResourceOutputs outputs = new ResourceOutputs();
        for (int number = 0; number < 50; number++) {
            outputs.merge(Address.of("host", "stays" + number), Entries.NONE);
        }
        AtomicBoolean finished = new AtomicBoolean();
        Thread writer = Thread.ofPlatform().start(() -> {
            while (!finished.get()) {
                outputs.merge(Address.of("host", "comes"), Entries.NONE);
                outputs.merge(Address.of("host", "zeta"), Entries.NONE);
                outputs.remove(Address.of("host", "comes"));
                outputs.remove(Address.of("host", "zeta"));
            }
        });

        try {
            for (int iteration = 0; iteration < 20_000; iteration++) {
                assertThat(outputs.ofKind("host").size()).isBetween(50, 52);
            }
        } finally {
            finished.set(true);
            writer.join();
        }
    }

    @Test
    void query_results_stay_current_as_outputs_change() {
        ResourceOutputs outputs = new ResourceOutputs();
        Address alpha = Address.of("node", "alpha");
        Address bravo = Address.of("node", "bravo");
        outputs.merge(alpha, role("manager"));
        outputs.merge(Address.of("host", "alpha"), role("manager"));
        assertThat(outputs.findByOutput("node", "role", "manager")).containsExactly(alpha);

        outputs.merge(bravo, role("manager"));
        assertThat(outputs.findByOutput("node", "role", "manager")).containsExactly(alpha, bravo);
        outputs.merge(alpha, role("worker"));
        outputs.remove(bravo);

        assertThat(outputs.findByOutput("node", "role", "manager")).isEmpty();
        assertThat(outputs.findByOutput("node", "role", "worker")).containsExactly(alpha);
    }

    private static Entries role(String role) {
        return Entries.NONE.with("role", Values.text(role));
    }
}
