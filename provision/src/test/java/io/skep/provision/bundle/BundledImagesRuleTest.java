package io.skep.provision.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BundledImagesRuleTest {

    private final TreeMap<Address, Resource> resources = new TreeMap<>();

    @Test
    void an_image_that_no_bundle_has_is_told_with_its_place() {
        engine("alpha", "site.skepbundle!/redis:7");
        service("cache", "docker.io/library/redis:7@sha256:ab");
        service("web", "nginx");

        assertThat(said()).singleElement().satisfies(warning -> {
            assertThat(warning.severity()).isEqualTo(Severity.WARNING);
            assertThat(warning.detail())
                    .startsWith("service.web (main.hcl:1:1) runs nginx:latest, which no bundle of its engines has.");
        });
    }

    @Test
    void nothing_is_said_where_an_engine_may_have_images_from_elsewhere() {
        service("web", "nginx");
        engine("alpha", "site.skepbundle!/redis:7");
        engine("beta", "other.tar");

        assertThat(said()).isEmpty();
    }

    @Test
    void nothing_is_said_where_there_is_no_engine_that_could_have_a_bundle() {
        service("web", "nginx");

        assertThat(said()).isEmpty();
    }

    @Test
    void what_runs_is_packed_once_and_a_digest_is_refused() {
        service("a", "redis");
        service("b", "redis:latest");
        service("c", "registry.shop:5000/web:1");

        RequiredImages needed = RequiredImages.of(resources);
        assertThat(needed.names()).containsExactly("redis:latest", "registry.shop:5000/web:1");
        assertThat(needed.and(List.of("docker.io/library/redis", "extra")).names())
                .containsExactly("extra:latest", "redis:latest", "registry.shop:5000/web:1");
        assertThatThrownBy(() -> needed.and(List.of("redis@sha256:ab")))
                .hasMessageStartingWith("-image names its image by a digest, redis@sha256:ab, ");

        service("d", "redis@sha256:ab");
        assertThatThrownBy(() -> RequiredImages.of(resources))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("service.d (main.hcl:1:1) names its image by a digest");
    }

    private void engine(String name, String loaded) {
        add(Address.of("engine", name), Entries.NONE.with("preload", Values.texts(List.of(loaded))));
    }

    private void service(String name, String image) {
        add(Address.of("service", name), Entries.NONE.with("image", Values.text(image)));
    }

    private void add(Address address, Entries spec) {
        resources.put(address, new Resource(address, spec, new TreeSet<>(), "main.hcl:1:1"));
    }

    private List<Diagnostic> said() {
        return BundledImagesRule.missing(new AllNew());
    }

    /** A plan that makes all resources. */
    private final class AllNew implements PlanContext {
        @Override
        public SortedSet<Address> wanted(String kind) {
            return resources.keySet().stream()
                    .filter(address -> address.kind().equals(kind))
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        @Override
        public Optional<Entries> spec(Address address) {
            return Optional.ofNullable(resources.get(address)).map(Resource::spec);
        }

        @Override
        public Optional<String> place(Address address) {
            return Optional.ofNullable(resources.get(address)).map(Resource::place);
        }

        @Override
        public Observed seen(Address address) {
            return new Observed.Absent();
        }

        @Override
        public Change change(Address address) {
            return new Change.Create(address, spec(address).orElse(Entries.NONE), false);
        }
    }
}
