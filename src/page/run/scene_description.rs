use netsplit_engine::player::Setup;
use netsplit_engine::scenario::RoleBinding;
use netsplit_kit::lab::Scene;
use netsplit_text::tr;

/// Returns a scene's description, with the names of the nodes that play its roles in this run.
pub fn scene_description(scene: &Scene, setup: &Setup) -> String {
    // Binding the roles builds a world, which is too slow for every refresh of the panels.
    if setup.seed == scene.seed {
        return tr(scene.about).to_owned();
    }
    RoleBinding::new(setup.lab, scene, &setup.settings, setup.seed)
        .unwrap_or_default()
        .describe(tr(scene.about))
}
