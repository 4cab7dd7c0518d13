package brokerfromscratch.incidents.cases;

import brokerfromscratch.incidents.scene.Scene;
import java.util.List;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** An application may read its topic, but the ACL for its group is gone. */
final class MissingAcl extends SecuredIncident {
    @Override
    public void stage(Scene scene) throws Exception {
        runSecured(scene);
        scene.alarms().stop();
        scene.admin().deleteAcls(List.of(toRead("alarms", scene.names().group()).toFilter())).all().get();
        scene.writeBacklog(1_200);
        scene.alarms().start();
    }

    @Override
    public List<Repair> repairs() {
        return List.of(
            Repair.free("allow the application its group",
                scene -> scene.admin().createAcls(List.of(toRead("alarms", scene.names().group()))).all().get()),
            new Repair("allow everybody all groups", "allows more than is needed",
                scene -> scene.admin().createAcls(List.of(toRead("*", "*"))).all().get()));
    }

    private static AclBinding toRead(String user, String group) {
        return allow(user, AclOperation.READ, ResourceType.GROUP, group);
    }
}
