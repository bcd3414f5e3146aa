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
    private final JumpResolver resolver = new JumpResolver(address -> outputs.getOrDefault(address, Entries.NONE));

    private static Endpoint endpointAt(String address) {
        return new Endpoint(address, 22, "root", Optional.empty(), new HostTrust.PublicKey("ssh-ed25519 AAAA"));
    }

    private void putHost(Address host, Endpoint endpoint) {
        outputs.put(host, endpoint.toOutputs().with("name", Values.text(host.name())));
    }

    @Test
    void an_endpoint_round_trips_with_its_secrets_and_jump_hosts() {
        Value secret = new Value.Secret(Values.text("hush"), new Value.Source("var.a", Entries.NONE));
        Optional<Path> file = Optional.of(Path.of("/keys/id"));
        Credentials all =
                new Credentials(file, file, file, Optional.of(secret), Optional.of(secret), Optional.of(secret));
        Jump first = new Jump.Machine("one", endpointAt("192.0.2.1").with(all));
        Jump second = new Jump.Machine("two", endpointAt("192.0.2.2").through(first));
        Endpoint endpoint = new Endpoint(
                "192.0.2.3", 2222, "ann", new HostTrust.KnownHosts(Path.of("/known")), all, Optional.of(second), true);

        assertThat(Endpoint.fromOutputs(endpoint.toOutputs())).contains(endpoint);
        assertThat(endpoint.toOutputs().entries().keySet()).isSubsetOf(Endpoint.OUTPUTS);
        assertThat(endpoint.toOutputs().toString()).doesNotContain("hush");
    }

    @Test
    void resolves_jump_hosts_from_their_current_outputs() throws RemoteException {
        putHost(ALPHA, endpointAt("192.0.2.1"));
        putHost(BRAVO, endpointAt("192.0.2.2").through(new Jump.OfTopology("host.alpha")));
        putHost(CHARLIE, endpointAt("192.0.2.3").through(new Jump.OfTopology("host.bravo")));

        Endpoint expected = endpointAt("192.0.2.3")
                .through(new Jump.Machine(
                        "bravo", endpointAt("192.0.2.2").through(new Jump.Machine("alpha", endpointAt("192.0.2.1")))));
        assertThat(Endpoint.fromOutputs(resolver.resolve(CHARLIE))).contains(expected);

        putHost(ALPHA, endpointAt("192.0.2.9"));
        assertThat(resolver.resolve(CHARLIE).toString()).contains("192.0.2.9").doesNotContain("192.0.2.1");
    }

    @Test
    void an_external_jump_host_can_be_behind_a_topology_host() throws RemoteException {
        putHost(ALPHA, endpointAt("192.0.2.1"));
        Jump machine = new Jump.Machine("gate", endpointAt("192.0.2.7").through(new Jump.OfTopology("host.alpha")));
        putHost(BRAVO, endpointAt("192.0.2.2").through(machine));

        assertThat(Endpoint.fromOutputs(resolver.resolve(BRAVO)).orElseThrow().via())
                .contains(new Jump.Machine(
                        "gate", endpointAt("192.0.2.7").through(new Jump.Machine("alpha", endpointAt("192.0.2.1")))));
    }

    @Test
    void a_jump_host_without_an_address_is_retryable_but_a_cycle_is_not() {
        putHost(BRAVO, endpointAt("192.0.2.2").through(new Jump.OfTopology("host.alpha")));
        assertThatThrownBy(() -> resolver.resolve(BRAVO))
                .isInstanceOfSatisfying(
                        RemoteException.class, e -> assertThat(e.retryable()).isTrue())
                .hasMessage("host.bravo is reached through host.alpha, which has no address yet");

        putHost(ALPHA, endpointAt("192.0.2.1").through(new Jump.OfTopology("host.bravo")));
        assertThatThrownBy(() -> resolver.resolve(BRAVO))
                .isInstanceOfSatisfying(
                        RemoteException.class, e -> assertThat(e.retryable()).isFalse())
                .hasMessage(
                        "the jump hosts of host.bravo form a cycle: host.bravo through host.alpha through host.bravo");
    }
}
