package io.skep.swarm.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.Fleet;
import org.junit.jupiter.api.Test;

/** Who can speak for a swarm. */
class MembershipTest {

    @Test
    void nothing_of_the_swarm_is_learnt_from_a_manager_that_was_just_demoted() throws Exception {
        Fleet fleet = new Fleet("a", "b").formed("a=manager", "b=worker");

        assertThat(Membership.ofManager(HostEngines.look(fleet.world, host("a"))).clusterId())
                .isNotEmpty();
        assertThatExceptionOfType(RemoteException.class)
                .isThrownBy(() -> Membership.ofManager(HostEngines.look(fleet.world, host("b"))))
                .withMessageContaining("does not speak for the swarm any more")
                .satisfies(error ->
                        assertThat(error.retryable()).as("another is asked").isTrue());
    }

    private static Address host(String name) {
        return Fleet.node(name).as("host");
    }
}
