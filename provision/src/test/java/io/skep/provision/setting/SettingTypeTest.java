package io.skep.provision.setting;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.setting.kind.PackageSetting;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SettingTypeTest {

    private static final SettingType PACKAGE = new SettingType(PackageSetting.KIND);
    private static final Entries FOUND = Entries.NONE.with("names", Values.texts(List.of("a", "b")));
    private static final Value CHANGE = new Value.Items(List.of(Values.bool(false), Values.bool(true)));

    @Test
    void what_only_a_later_release_observes_does_not_make_a_saved_plan_stale() {
        Entries managed = Entries.NONE.with("managed", CHANGE);
        assertThat(PACKAGE.earlierForms(FOUND.with("changes", managed.with("marked_manual", CHANGE))))
                .containsExactly(FOUND.with("changes", managed));

        String removal = "a is uninstalled%1$s; b is uninstalled%1$s";
        assertThat(PACKAGE.earlierForms(
                        FOUND.with("on_removal", Values.text(removal.formatted(", unless another package needs it")))))
                .contains(FOUND.with("on_removal", Values.text(removal.formatted(""))))
                .allMatch(form -> form.get("names").equals(FOUND.get("names")));
    }

    @Test
    void a_set_of_names_has_the_earlier_form_of_a_list() {
        assertThat(PACKAGE.earlierForms(FOUND.with("names", new Value.Unique(new TreeSet<>(List.of("a", "b"))))))
                .containsExactly(FOUND);
    }
}
