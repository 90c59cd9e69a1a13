//! Properties keep the ids and names by which programs know them, whatever readers see.

use splitbrain::catalog;

#[test]
fn released_ids_are_exported_and_released_names_are_accepted() {
    for line in include_str!("properties.txt").lines().filter(|line| !line.starts_with('#')) {
        let (protocol, id) = line.split_once(' ').expect(line);
        let player = catalog::open(&catalog::built_in(protocol).expect(line)).expect(line);
        let name = id.split(" — ").next().expect(line);
        let index = player.find_property(name).expect(line);
        assert_eq!(player.property_id(index), id);
        assert_eq!(player.find_property(id), Some(index), "{line}");
        assert!(player.cluster().properties[index].is_called(&name.to_lowercase()), "{line}");
    }
}
