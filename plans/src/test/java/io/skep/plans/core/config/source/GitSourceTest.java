package io.skep.plans.core.config.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GitSourceTest {

    @ParameterizedTest
    @CsvSource({
        "git::https://example.com/a.git, https://example.com/a.git, , ''",
        "git::https://example.com:8443/a.git//x/y?ref=v1+2, https://example.com:8443/a.git, v1+2, x/y",
        "git::https://example.com/a?depth=1&ref=feature%2Fx, https://example.com/a, feature/x, ''",
        "git::https://example.com/a?ref=shop@1.0, https://example.com/a, shop@1.0, ''",
        "git::ssh://git@example.com:2222/a.git//x, ssh://git@example.com:2222/a.git, , x",
        "git::ssh://git@[::1]/~ann/a, ssh://git@[::1]/~ann/a, , ''",
        "git@example.com:team/a.git//x?ref=main, git@example.com:team/a.git, main, x",
        "git::git@example.com:/srv/a, git@example.com:/srv/a, , ''",
        "git::work:a, work:a, , ''",
        "git::file:///srv/my modules//x, file:///srv/my modules, , x",
        "git::/srv/a.git//x?ref=main~1, /srv/a.git, main~1, x",
        "git::/srv/a?ref=v1%5E2~^{commit}, /srv/a, v1^2~^{commit}, ''",
        "github.com/team/a.b, https://github.com/team/a.b.git, , ''",
        "github.com/team/a.git//x?ref=v1, https://github.com/team/a.git, v1, x",
        "bitbucket.org/team/a/x/y, https://bitbucket.org/team/a.git, , x/y"
    })
    void reads_the_syntax_of_terraform(String text, String repository, String ref, String subdirectory) {
        assertThat(GitSource.parse(text)).contains(new GitSource(repository, Optional.ofNullable(ref), subdirectory));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "git::",
                "git::--version",
                "git::helper::address",
                "git::ftp://example.com/a",
                "git::../a",
                "git::ssh://-v/a",
                "git::ssh://git@example.com:team/a",
                "git@example.com:-v",
                "github.com/team",
                "git::file:///a?ref=--all",
                "git::file:///a?ref=%2Dv",
                "git::file:///a?ref=main:other",
                "git::file:///a?ref=~1",
                "git::file:///a?ref=main~x",
                "git::file:///a?ref=main@{1}",
                "git::file:///a?ref=a%0Ab",
                "git::file:///a?ref=100%",
                "git::file:///a?ref=",
                "git::file:///a?ref=v1//x",
                "git::file:///a?ref=a&ref=b",
                "git::file:///a?tag=v1"
            })
    void rejects_what_is_not_plainly_a_repository_and_a_ref(String text) {
        assertThatThrownBy(() -> GitSource.parse(text)).isInstanceOf(UserError.class);
    }
}
