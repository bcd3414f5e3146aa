package io.skep.provision.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.warning.EngineWarnings;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class BundledImagesRuleTest {

    private final TreeMap<Address, Resource> resources = new TreeMap<>();

    @Test
    void warns_about_an_image_that_is_not_bundled_and_gives_its_location() {
        addEngine("alpha", "site.skepbundle!/redis:7");
        addService("cache", "docker.io/library/redis:7@sha256:ab");
        addService("web", "nginx");

        ExpectedWarnings.assertRaised(EngineWarnings.IMAGE_NOT_IN_BUNDLE, warnings());
        assertThat(warnings()).singleElement().satisfies(warning -> {
            assertThat(warning.severity()).isEqualTo(Severity.WARNING);
            assertThat(warning.detail())
                    .startsWith(
                            "service.web (main.hcl:1:1) uses image nginx:latest, which is not in any engine's bundle.");
        });
    }

    @Test
    void does_not_warn_if_an_engine_may_get_images_from_elsewhere() {
        addService("web", "nginx");
        addEngine("alpha", "site.skepbundle!/redis:7");
        addEngine("beta", "other.tar");

        assertThat(warnings()).isEmpty();
    }

    @Test
    void does_not_warn_if_there_are_no_engines() {
        addService("web", "nginx");

        assertThat(warnings()).isEmpty();
    }

    @Test
    void deduplicates_required_images_and_rejects_digests() {
        addService("a", "redis");
        addService("b", "redis:latest");
        addService("c", "registry.shop:5000/web:1");

        RequiredImages required = RequiredImages.of(resources);
        assertThat(required.names()).containsExactly("redis:latest", "registry.shop:5000/web:1");
        assertThat(required.withAdditional(List.of("docker.io/library/redis", "extra"))
                        .names())
                .containsExactly("extra:latest", "redis:latest", "registry.shop:5000/web:1");
        assertThatThrownBy(() -> required.withAdditional(List.of("redis@sha256:ab")))
                .hasMessageStartingWith("-image references image redis@sha256:ab by digest. ");

        addService("d", "redis@sha256:ab");
        assertThatThrownBy(() -> RequiredImages.of(resources))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("service.d (main.hcl:1:1) references image redis@sha256:ab by digest");
    }

    @Test
    void a_built_image_needs_no_bundle() {
        add(Address.of("service", "built"), imageFrom("image.app"));
        add(Address.of("service", "late"), imageFrom("host.registry"));

        assertThat(RequiredImages.of(resources).withUnknownImage()).containsExactly(Address.of("service", "late"));
    }

    private static Entries imageFrom(String resource) {
        TreeSet<Value.Origin> origins = new TreeSet<>(List.of(new Value.Origin(resource, "name")));
        return Entries.NONE.with("image", new Value.Later(new Value.Source(resource + ".name", Entries.NONE), origins));
    }

    private void addEngine(String name, String preload) {
        add(Address.of("engine", name), Entries.NONE.with("preload", Values.texts(List.of(preload))));
    }

    private void addService(String name, String image) {
        add(Address.of("service", name), Entries.NONE.with("image", Values.text(image)));
    }

    private void add(Address address, Entries spec) {
        resources.put(address, new Resource(address, spec, new TreeSet<>(), "main.hcl:1:1"));
    }

    private List<Diagnostic> warnings() {
        FakePlanContext plan = new FakePlanContext();
        resources.values().forEach(plan::withCreated);
        return BundledImagesRule.findMissingImages(plan);
    }
}
