package io.skep.provision.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.fake.FakeHostContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which names a host must resolve for a topology's images. */
class RequiredRegistriesTest {
    private static final Address HOST = Address.of(Kinds.HOST, "a");
    private static final Value.Source SENSITIVE = new Value.Source("var.secret", Entries.NONE);

    private final SortedMap<Address, Resource> resources = new TreeMap<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void declareANode() {
        declare(HOST.engine(), Entries.NONE);
        declare(HOST.node(), Entries.NONE);
    }

    @Test
    void a_topology_without_images_needs_no_registry() {
        assertThat(names()).isEmpty();
        resources.clear();
        assertThat(names()).isEmpty();
    }

    @Test
    void names_each_registry_once_and_without_its_port() {
        run("redis:7", "docker.io/shop/web", "shop/api@sha256:12", "registry.shop:5000/web", "depot:5000/a/b:1");

        assertThat(names()).containsExactly("depot", "registry-1.docker.io", "registry.shop");
    }

    @Test
    void built_images_and_addresses_need_no_name_server() {
        run("localhost:0/shop/app:12", "localhost/web", "10.0.0.5:5000/web", "[fd00::5]:5000/web");

        assertThat(names()).isEmpty();
    }

    @Test
    void mirrors_replace_only_docker_hub() {
        run("redis:7", "registry.shop/web");
        setEngine(
                "registry_mirrors", Values.texts(List.of("https://one.shop:5000/", "http://[fd00::5]", "http://two")));

        assertThat(names()).containsExactly("one.shop", "registry.shop", "two");
    }

    @Test
    void a_proxy_resolves_the_names_itself() {
        run("redis:7");
        setEngine("proxy", Values.textEntries(Map.of("https", "http://proxy.shop:3128")));

        assertThat(names()).isEmpty();
    }

    @Test
    void a_sensitive_name_never_reaches_a_command() {
        run("redis:7");
        declare(
                Address.of(Kinds.SERVICE, "hidden"),
                Entries.NONE.with("image", new Value.Secret(Values.text("hidden.shop/web"), SENSITIVE)));
        setEngine("registry_mirrors", new Value.Secret(Values.texts(List.of("https://hidden.shop")), SENSITIVE));

        assertThat(names()).isEmpty();
    }

    @Test
    void a_host_outside_the_swarm_pulls_only_the_image_of_its_legacy_swarm() {
        run("registry.shop/web");
        resources.remove(HOST.node());
        assertThat(names()).isEmpty();

        declare(HOST.as(Kinds.LEGACY_SWARM), Entries.NONE.with("image", Values.text("swarm:1.2.9")));
        assertThat(names()).containsExactly("registry-1.docker.io");
    }

    @Test
    void an_image_from_a_bundle_needs_no_registry_unless_a_digest_names_it() {
        run("redis:7", "registry.shop/web:1@sha256:12");
        setEngine("preload", Values.texts(List.of("site.skepbundle!/redis:7", "site.skepbundle!/registry.shop/web:1")));

        assertThat(names()).containsExactly("registry.shop");
    }

    private void run(String... images) {
        for (int index = 0; index < images.length; index++) {
            declare(Address.of(Kinds.SERVICE, "s" + index), Entries.NONE.with("image", Values.text(images[index])));
        }
    }

    private void setEngine(String attribute, Value value) {
        declare(HOST.engine(), Entries.NONE.with(attribute, value));
    }

    private void declare(Address address, Entries spec) {
        resources.put(address, new Resource(address, spec, new TreeSet<>(), "main.hcl:1:1"));
    }

    private SortedSet<String> names() {
        return new RequiredRegistries(new FakeHostContext(directory), resources).of(HOST);
    }
}
