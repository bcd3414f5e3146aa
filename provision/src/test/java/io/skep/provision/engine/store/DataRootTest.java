package io.skep.provision.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataRootTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ext4 | rw          |                    | true",
                "xfs  | rw,prjquota | overlay2.size=10G  | true",
                "xfs  | rw,noquota  | overlay2.size=10G  | false",
                "ext4 | rw,prjquota | overlay2.size=10G  | false",
                "xfs  | rw,prjquota | zfs.fsname=tank/d  | false",
                "zfs  | rw          |                    | false",
                "nfs4 | rw          |                    | false"
            })
    void overlay2_is_chosen_only_where_it_starts(String type, String mountOptions, String option, boolean suits) {
        DataRoot root = DataRoot.parse("=type " + type + "\n=options " + mountOptions + "\n");

        assertThat(root.suitsOverlay2(option == null ? List.of() : List.of(option)))
                .isEqualTo(suits);
    }
}
