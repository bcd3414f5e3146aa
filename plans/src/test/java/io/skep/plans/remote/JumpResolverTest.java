package io.skep.plans.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class JumpResolverTest {

    private static final Address ALPHA = Address.of("host", "alpha");
    private static final Address BRAVO = Address.of("host", "bravo");
    private static final Address CHARLIE = Address.of("host", "charlie");

    private final Map<Address, Entries> outputs = new TreeMap<>();
    private final JumpResolver route = new JumpResolver(address -> outputs.getOrDefault(address, Entries.NONE));

    private static Endpoint at(String address) {
        return new Endpoint(address, 22, "root", Optional.empty(), new HostTrust.PublicKey("ssh-ed25519 AAAA"));
    }

    private void known(Address host, Endpoint endpoint) {
        outputs.put(host, endpoint.toOutputs().with("name", Values.text(host.name())));
    }

    @Test
    void an_endpoint_is_read_as_it_was_written_with_its_secrets_and_its_way() {
        Value secret = new Value.Secret(Values.text("hush"), new Value.Source("var.a", Entries.NONE));
        Optional<Path> file = Optional.of(Path.of("/keys/id"));
        Credentials all =
                new Credentials(file, file, file, Optional.of(secret), Optional.of(secret), Optional.of(secret));
        Jump first = new Jump.Machine("one", at("192.0.2.1").with(all));
        Jump second = new Jump.Machine("two", at("192.0.2.2").through(first));
        Endpoint endpoint = new Endpoint(
                "192.0.2.3", 2222, "ann", new HostTrust.KnownHosts(Path.of("/known")), all, Optional.of(second), true);

        assertThat(Endpoint.fromOutputs(endpoint.toOutputs())).contains(endpoint);
        assertThat(endpoint.toOutputs().entries().keySet()).isSubsetOf(Endpoint.OUTPUTS);
        assertThat(endpoint.toOutputs().toString()).doesNotContain("hush");
    }

    @Test
    void a_way_through_other_hosts_is_that_of_these_hosts_now() throws RemoteException {
        known(ALPHA, at("192.0.2.1"));
        known(BRAVO, at("192.0.2.2").through(new Jump.OfTopology("host.alpha")));
        known(CHARLIE, at("192.0.2.3").through(new Jump.OfTopology("host.bravo")));

        Endpoint expected = at("192.0.2.3")
                .through(
                        new Jump.Machine("bravo", at("192.0.2.2").through(new Jump.Machine("alpha", at("192.0.2.1")))));
        assertThat(Endpoint.fromOutputs(route.to(CHARLIE))).contains(expected);

        known(ALPHA, at("192.0.2.9"));
        assertThat(route.to(CHARLIE).toString()).contains("192.0.2.9").doesNotContain("192.0.2.1");
    }

    @Test
    void a_machine_may_itself_be_behind_a_host() throws RemoteException {
        known(ALPHA, at("192.0.2.1"));
        Jump machine = new Jump.Machine("gate", at("192.0.2.7").through(new Jump.OfTopology("host.alpha")));
        known(BRAVO, at("192.0.2.2").through(machine));

        assertThat(Endpoint.fromOutputs(route.to(BRAVO)).orElseThrow().via())
                .contains(
                        new Jump.Machine("gate", at("192.0.2.7").through(new Jump.Machine("alpha", at("192.0.2.1")))));
    }

    @Test
    void a_host_without_an_address_is_waited_for_and_a_circle_is_not() {
        known(BRAVO, at("192.0.2.2").through(new Jump.OfTopology("host.alpha")));
        assertThatThrownBy(() -> route.to(BRAVO))
                .isInstanceOfSatisfying(
                        RemoteException.class,
                        failed -> assertThat(failed.retryable()).isTrue())
                .hasMessage("host.bravo is reached through host.alpha, which has no address yet");

        known(ALPHA, at("192.0.2.1").through(new Jump.OfTopology("host.bravo")));
        assertThatThrownBy(() -> route.to(BRAVO))
                .isInstanceOfSatisfying(
                        RemoteException.class,
                        failed -> assertThat(failed.retryable()).isFalse())
                .hasMessage(
                        "the way to host.bravo leads in a circle: host.bravo through host.alpha through host.bravo");
    }
}
