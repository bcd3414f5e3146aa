package io.skep.drivers.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.CloudIdSource;
import io.skep.drivers.Driver;
import io.skep.drivers.contract.Sites;
import io.skep.drivers.support.CloudProfile;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that plan, validation and help do not load the AWS SDK for topologies without AWS hosts. Loading it takes half
 * a second.
 */
class WithoutSdkTest {

    /** Loads the driver's classes and skep's own, but hides the AWS SDK. */
    private static final class SdkHidingClassLoader extends URLClassLoader {
        private final ClassLoader skepLoader;

        SdkHidingClassLoader(URL[] driver, ClassLoader skepLoader) {
            super(driver, ClassLoader.getPlatformClassLoader());
            this.skepLoader = skepLoader;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.startsWith("software.amazon.")) {
                throw new ClassNotFoundException(name);
            }
            return name.startsWith("io.skep.drivers.aws.") ? super.findClass(name) : skepLoader.loadClass(name);
        }
    }

    @Test
    void describes_and_validates_settings_without_the_aws_sdk(@TempDir Path directory) throws IOException {
        URL classes = AwsDriver.class.getProtectionDomain().getCodeSource().getLocation();
        try (SdkHidingClassLoader loader =
                new SdkHidingClassLoader(new URL[] {classes}, AwsDriver.class.getClassLoader())) {
            Driver driver = ServiceLoader.load(Driver.class, loader).findFirst().orElseThrow();
            Entries settings = Entries.of(Map.of("region", Values.text("eu-central-1")));

            assertThat(driver.getClass().getClassLoader()).isSameAs(loader);
            assertThat(driver.name()).isEqualTo("aws");
            assertThat(driver.settings().attribute("region")).isPresent();
            assertThat(driver.problems(settings)).hasSize(1);
            assertThat(driver.cloudIds(settings, "m-1")).containsEntry(CloudId.ZONE, CloudIdSource.NEW);
            assertThat(driver.cloudIds(settings.with("zones", Values.texts(List.of("a", "b"))), "m-1"))
                    .containsEntry(CloudId.ZONE, CloudIdSource.fixed("eu-central-1b", "region", "zones"));
            assertThat(driver.moveRestriction()).isPresent();
            assertThat(driver.adopts()).isFalse();
            assertThat(CloudProfile.of(driver)).isPresent();
            Sites sites = new Sites(directory, "shop", "lineage-1");
            assertThatThrownBy(() -> driver.find(sites.site(settings.entries()), sites.tag("alpha")))
                    .isInstanceOf(NoClassDefFoundError.class);
        }
    }
}
